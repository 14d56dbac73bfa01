/// A URL or relative reference, split as in RFC 3986 with nothing decoded.
///
/// Foundation's `URL` escapes a whole component again when it contains one invalid character, which turns the `%40` of
/// `?ids[]=1&to=a%40b.c` into `%2540`.
package struct URLParts {
    private var scheme: String?
    private var authority: String?
    private var path: String
    private var query: String?

    /// The fragment is dropped.
    package init(_ text: String) {
        var rest = Array(text.utf8).prefix { $0 != UInt8(ascii: "#") }
        func take(until delimiters: String) -> String {
            let part = rest.prefix { !delimiters.utf8.contains($0) }
            rest = rest.dropFirst(part.count)
            return String(decoding: part, as: UTF8.self)
        }
        if rest.first(where: ":/?".utf8.contains) == UInt8(ascii: ":") {
            scheme = take(until: ":")
            rest = rest.dropFirst()
        }
        if rest.starts(with: "//".utf8) {
            rest = rest.dropFirst(2)
            authority = take(until: "/?")
        }
        path = Self.escape(take(until: "?"), also: "\"<>\\^`{|}%")
        if !rest.isEmpty { query = Self.escape(String(decoding: rest.dropFirst(), as: UTF8.self), also: "") }
    }

    /// The scheme and the authority, including any user and password.
    package var origin: String { (scheme.map { "\($0):" } ?? "") + (authority.map { "//\($0)" } ?? "") }

    /// The path and the query, for a request line.
    package var target: String { (path.isEmpty ? "/" : path) + (query.map { "?\($0)" } ?? "") }

    /// The URL that `reference` names when read relative to this one (RFC 3986, 5.2).
    package func resolving(_ reference: String) -> URLParts {
        var result = URLParts(reference)
        if result.scheme == nil, result.authority == nil {
            result.authority = authority
            if result.path.isEmpty {
                (result.path, result.query) = (path, result.query ?? query)
            } else if !result.path.hasPrefix("/") {
                result.path = (path.lastIndex(of: "/").map { String(path[...$0]) } ?? "/") + result.path
            }
        }
        result.scheme = result.scheme ?? scheme
        result.path = Self.removingDotSegments(result.path)
        return result
    }

    private static func removingDotSegments(_ path: String) -> String {
        let segments = path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
        var kept: [Substring] = []
        for segment in segments where segment != "." {
            if segment == ".." { _ = kept.popLast() } else { kept.append(segment) }
        }
        if segments.last == "." || segments.last == ".." { kept.append("") }
        return "/" + kept.joined(separator: "/")
    }

    /// Escapes spaces, control characters, non-ASCII bytes and `others`. Existing escapes are kept.
    private static func escape(_ text: String, also others: String) -> String {
        let bytes = Array(text.utf8)
        var result = ""
        for (index, byte) in bytes.enumerated() {
            let startsEscape =
                byte == UInt8(ascii: "%")
                && bytes[(index + 1)...].prefix(2).count(where: "0123456789abcdefABCDEF".utf8.contains) == 2
            if startsEscape || (byte > 0x20 && byte < 0x7F && !others.utf8.contains(byte)) {
                result.unicodeScalars.append(Unicode.Scalar(byte))
            } else {
                result += (byte < 16 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
            }
        }
        return result
    }
}
