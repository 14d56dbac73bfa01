import HTTPSyntax
import Sockets

/// The validated prefix of every URL that a client requests.
struct BaseURL {
    /// The URL, without a trailing slash.
    let text: String

    /// Returns nil unless `text` is an http or https URL with a valid host and port. It must have no query, fragment,
    /// whitespace or backslash.
    init?(_ text: String) {
        var url = URLParts(text)
        guard HTTPAddress(text) != nil, !text.utf8.contains(where: "?# \n\r\t\\".utf8.contains) else { return nil }
        url.scheme = url.scheme?.lowercased()
        while url.path.hasSuffix("/") { url.path.removeLast() }
        self.text = url.origin + url.path
    }
}
