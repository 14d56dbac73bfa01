package import HTTPSyntax

/// The addresses of a world: the one at which its server listens, and those under which clients have reached it, such
/// as a container's published port or a service's name. The server may be unable to connect to the latter.
package struct WorldAddresses: Sendable {
    private static let limit = 32

    private let baseURL: String
    /// The values of `Host` that requests have had, with the latest at the end.
    package private(set) var hosts: [String]

    package init(baseURL: String, hosts: [String] = []) {
        self.baseURL = baseURL
        self.hosts = hosts
    }

    package mutating func add(host: String) {
        guard host != hosts.last, !host.isEmpty else { return }
        hosts = hosts.filter { $0 != host }.suffix(Self.limit - 1) + [host]
    }

    /// The world's URL for the client that sent the latest request.
    package var latestURL: String { url(at: hosts.last) }

    /// The world's URL for a client that sends this `Host`.
    package func url(at host: String?) -> String {
        guard let host, !host.isEmpty else { return baseURL }
        var url = URLParts(baseURL)
        url.authority = host
        return url.origin + url.path
    }

    /// Returns the URL at which the server can reach its own sink, or nil if `url` is not one of its sinks.
    package func insideURL(ofSink url: String) -> String? {
        let parts = URLParts(url)
        guard parts.isSinkPath, let host = parts.hostAndPort.map(Self.comparable),
            hosts.contains(where: { Self.comparable($0) == host })
        else { return nil }
        var inside = URLParts(baseURL)
        if let login = parts.userInfo { inside.authority = "\(login)@\(inside.hostAndPort ?? "")" }
        return inside.origin + parts.path + parts.querySuffix
    }

    /// A client leaves its scheme's default port out of `Host`, even if the URL has it.
    private static func comparable(_ host: String) -> String {
        let port = [":80", ":443"].first { host.hasSuffix($0) } ?? ""
        return host.dropLast(port.count).lowercased()
    }
}

extension URLParts {
    /// Whether the path is that of a sink in any world.
    package var isSinkPath: Bool { sinkName != nil }

    /// The name of the world that the path is in.
    package var worldName: String {
        let segments = path.split(separator: "/")
        return segments.first == "worlds" && segments.count > 1 ? segments[1].percentDecoded() : "default"
    }

    package var sinkName: Substring? {
        let segments = path.split(separator: "/")
        let inWorld = segments.dropFirst(segments.first == "worlds" ? 2 : 0)
        return inWorld.first == "__sink" ? inWorld.dropFirst().first : nil
    }
}
