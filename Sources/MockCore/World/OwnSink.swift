package import CivilTime
import HTTPSyntax

/// A sink of a webhook's own world.
package struct OwnSink: Sendable {
    fileprivate let name: String
    /// Whether the URL is the sink's usual one, with any further path. It is not if it has a login, an alias of the
    /// world, or a name that needs escaping or that a query follows.
    package let isPlain: Bool
}

extension World {
    /// The sink of this world that a webhook's URL names, if any.
    ///
    /// - Parameter isAlias: Whether another world's name leads to this world.
    package func ownSink(of delivery: Delivery, isAlias: (String) -> Bool) -> OwnSink? {
        guard delivery.isForSink else { return nil }
        let sinks = baseURL + "/__sink/"
        let target = delivery.url.hasPrefix(sinks) ? delivery.url : delivery.insideURL
        if target.hasPrefix(sinks) {
            let name = target.dropFirst(sinks.count).prefix { $0 != "/" }
            let isPlain = name.utf8.allSatisfy { byte in
                byte | 0x20 &- UInt8(ascii: "a") < 26 || byte &- UInt8(ascii: "0") < 10 || "-_.".utf8.contains(byte)
            }
            if isPlain, !name.isEmpty { return OwnSink(name: String(name), isPlain: true) }
        }
        let (url, own) = (URLParts(target), URLParts(sinks))
        // The server responds to an unclean path with a redirect.
        guard delivery.receiver == .executor, url.hostAndPort == own.hostAndPort, url.isHTTP,
            own.usesTLS || !url.usesTLS,
            URLParts.cleaned(path: url.path) == nil, let name = url.sinkName,
            url.worldName == own.worldName || isAlias(url.worldName)
        else { return nil }
        return OwnSink(name: name.percentDecoded(), isPlain: false)
    }

    /// Passes a webhook to a sink without a connection.
    package func hand(_ delivery: Delivery, to sink: OwnSink, wall: Instant) -> SinkResponse {
        let url = URLParts(delivery.url)
        let headers =
            delivery.headers + [("Host", url.hostAndPort ?? ""), ("Content-Length", "\(delivery.body.count)")]
        let path = sink.isPlain ? url.path : URLParts(requestTarget: url.target).path
        let call = HTTPRequest(method: delivery.method, path: path, headers: headers, body: delivery.body)
        return receive(sink: sink.name, call: call, wall: wall)
    }
}
