import HTTPSyntax
import Sockets

extension TransportRequest {
    /// Whether this request, with its login, may follow a redirect from `source` to `destination`.
    ///
    /// Another origin gets only what a follower passes to its leader: a write, at the same path. A follower does not
    /// know the prefix under which a gateway serves it, so that may be missing. Nothing goes from https to http.
    package func mayBeRedirected(from source: String, to destination: String) -> Bool {
        guard let from = HTTPAddress(source)?.server, let to = HTTPAddress(destination)?.server else { return false }
        if from.isSameOrigin(as: to) { return true }
        guard method != "GET", to.usesTLS || !from.usesTLS else { return false }
        let path = URLParts(url).path
        let withoutPrefix = path.firstRange(of: "/api/v1/").map { String(path[$0.lowerBound...]) }
        return [path, withoutPrefix].contains(URLParts(destination).path)
    }
}
