import MockCore
import Sockets

/// The request a delivery makes, and the one that follows when its receiver redirects.
struct DeliveryRequest: Sendable {
    enum RequestError: Error, Equatable, CustomStringConvertible {
        case tooMany(limit: Int)
        case badLocation(String)
        case withheld(host: String)
        case unlisted(reason: String)

        /// Whether the mock itself has kept the request from its host.
        var isAboutHost: Bool {
            switch self {
            case .withheld, .unlisted: true
            case .tooMany, .badLocation: false
            }
        }

        var description: String {
            switch self {
            case .tooMany(let limit): "stopped after \(limit) redirects"
            case .withheld(let host): "redirected to \(host), which the passing run did not call"
            case .unlisted(let reason): reason
            case .badLocation(let location): "redirected to \(location), which is not a valid http or https URL"
            }
        }
    }

    var method: String
    var url: String
    var headers: Headers
    var body: [UInt8]
    var addresses: WorldAddresses?

    /// Returns the request that follows a redirect, or nil if the response is final.
    ///
    /// 307 and 308 repeat the request; 301, 302 and 303 turn it into a GET without a body (a HEAD stays one).
    /// Authorization and cookies are not sent to another host. A redirect without a location is a final response.
    func following(status: Int, location: String?) throws(RequestError) -> DeliveryRequest? {
        guard [301, 302, 303, 307, 308].contains(status), let location, !location.isEmpty else { return nil }
        let resolved = URLParts(url).resolving(location)
        var next = self
        let nextURL = resolved.origin + resolved.target
        next.url = addresses?.insideURL(ofSink: nextURL) ?? nextURL
        guard let base = HTTPAddress(url), let target = HTTPAddress(next.url)?.server else {
            throw .badLocation(location)
        }
        next.headers.remove("Referer")
        if target.usesTLS || !base.server.usesTLS {
            let scheme = base.server.usesTLS ? "https" : "http"
            next.headers.append(("Referer", "\(scheme)://\(base.server.authority)\(base.target)"))
        }
        if status < 307 {
            if method != "HEAD" { next.method = "GET" }
            next.body = []
            next.headers.remove("Content-Type", "Content-Length")
        }
        if target.host != base.server.host {
            next.headers.remove("Authorization", "Cookie", "WWW-Authenticate")
        }
        return next
    }
}

extension Headers {
    /// Adds basic authentication for a user name and password in the URL, as Go's client does.
    func addingLogin(of url: String) -> Headers {
        guard let login = HTTPAddress.basicAuthorization(in: url), self["Authorization"] == nil else { return self }
        return self + [("Authorization", login)]
    }
}

extension DeliveryRequest {
    var headersOnTheWire: Headers { headers.addingLogin(of: url) }

    init(_ delivery: Delivery) {
        self.init(
            method: delivery.method, url: delivery.insideURL, headers: delivery.headers, body: delivery.body,
            addresses: delivery.addresses)
    }
}
