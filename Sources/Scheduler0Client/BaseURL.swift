import HTTPSyntax
import Sockets

/// The start of every URL of a client.
struct BaseURL {
    /// No slash at the end.
    let text: String

    /// Nil unless `text` is an http or https URL with a host and a port that exists, without query, fragment and blanks.
    init?(_ text: String) {
        var url = URLParts(text)
        guard HTTPAddress(text) != nil, !text.utf8.contains(where: "?# \n\r\t\\".utf8.contains) else { return nil }
        url.scheme = url.scheme?.lowercased()
        while url.path.hasSuffix("/") { url.path.removeLast() }
        self.text = url.origin + url.path
    }
}
