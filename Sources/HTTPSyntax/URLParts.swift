/// A URL or relative reference, split as in RFC 3986 with nothing decoded.
///
/// Foundation's `URL` escapes a whole component again when it contains one invalid character, which turns the `%40` of
/// `?ids[]=1&to=a%40b.c` into `%2540`.
package struct URLParts: Hashable, Sendable {
    /// As written, without the colon.
    package var scheme: String?
    /// Any user and password, the host and the port.
    package var authority: String?
    package var path: String
    /// Without the question mark.
    package var query: String?
    package var fragment: String?

    package init(_ text: String) { self.init(text, startsWithPath: false) }

    /// Reads the target of a request line: `/path?query` or `http://host/path?query`. Here `//a` is a path.
    package init(requestTarget text: String) {
        self.init(text, startsWithPath: text.utf8.first == UInt8(ascii: "/"))
        if scheme != nil, authority == nil { self.init(text, startsWithPath: true) }
        if path.isEmpty { path = "/" }
    }

    private init(_ text: String, startsWithPath: Bool) {
        var rest = Substring(text).utf8
        func cut(at delimiter: Unicode.Scalar) -> String? {
            guard let index = rest.firstIndex(of: UInt8(ascii: delimiter)) else { return nil }
            defer { rest = rest[..<index] }
            return String(Substring(rest[index...].dropFirst()))
        }
        func take(until delimiter: Unicode.Scalar) -> String {
            let end = rest.firstIndex(of: UInt8(ascii: delimiter)) ?? rest.endIndex
            defer { rest = rest[end...] }
            return String(Substring(rest[..<end]))
        }
        fragment = cut(at: "#")
        query = cut(at: "?")
        if !startsWithPath, rest.first(where: ":/".utf8.contains) == UInt8(ascii: ":") {
            scheme = take(until: ":")
            rest = rest.dropFirst()
        }
        if !startsWithPath, rest.starts(with: "//".utf8) {
            rest = rest.dropFirst(2)
            authority = take(until: "/")
        }
        path = String(Substring(rest))
    }

    /// `user:password`, if the authority has them.
    package var userInfo: String? {
        guard let authority, let at = authority.utf8.lastIndex(of: UInt8(ascii: "@")) else { return nil }
        return String(Substring(authority.utf8[..<at]))
    }

    /// The authority without user and password.
    package var hostAndPort: String? {
        guard let authority, let at = authority.utf8.lastIndex(of: UInt8(ascii: "@")) else { return authority }
        return String(Substring(authority.utf8[at...].dropFirst()))
    }

    /// The pairs of `a=1&b=2`, decoded as HTML forms are.
    package var queryItems: [(name: String, value: String)] {
        guard let query else { return [] }
        return query.utf8.split(separator: UInt8(ascii: "&")).map { pair in
            let sides = pair.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
            return (
                name: Substring(sides[0]).percentDecoded(isForm: true),
                value: sides.count == 2 ? Substring(sides[1]).percentDecoded(isForm: true) : ""
            )
        }
    }

    /// The scheme and the authority, including any user and password.
    package var origin: String { (scheme.map { "\($0):" } ?? "") + (authority.map { "//\($0)" } ?? "") }

    /// The query with its question mark; empty if there is none.
    package var querySuffix: String { query.map { "?\($0)" } ?? "" }

    /// The path and the query, escaped for a request line.
    package var target: String {
        Self.escape(path.isEmpty ? "/" : path, also: "\"<>\\^`{|}%") + Self.escape(querySuffix, also: "")
    }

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

    /// The path without empty, `.` and `..` segments; nil when it has none.
    package static func cleaned(path: String) -> String? {
        let bytes = path.utf8
        let mayBeUnclean = zip(bytes, bytes.dropFirst()).contains { first, second in
            first == UInt8(ascii: "/") && (second == UInt8(ascii: "/") || second == UInt8(ascii: "."))
        }
        guard mayBeUnclean else { return nil }
        var kept: [Substring] = []
        for segment in path.split(separator: "/") where segment != "." {
            if segment != ".." { kept.append(segment) } else if !kept.isEmpty { kept.removeLast() }
        }
        let clean = "/" + kept.joined(separator: "/") + (path.hasSuffix("/") && !kept.isEmpty ? "/" : "")
        return clean == path ? nil : clean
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
                result += byte.percentEscape()
            }
        }
        return result
    }
}
