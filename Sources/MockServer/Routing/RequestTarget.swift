import MockCore
import OpenAPIContract

/// A request target taken apart: the path as sent, the query decoded.
struct RequestTarget {
    var path: Substring
    /// As sent, with its question mark.
    var queryText: Substring = ""
    var query: [(name: String, value: String)] = []

    /// Reads the origin form `/path?query` and the absolute form `http://host/path?query`.
    init(_ target: String) {
        var rest = Substring(target)
        if !rest.utf8.starts(with: "/".utf8), let scheme = rest.range(ofFirst: "://") {
            let authority = rest[scheme.upperBound...]
            rest = authority.firstIndex { $0 == "/" || $0 == "?" }.map { authority[$0...] } ?? ""
        }
        if let hash = rest.utf8.firstIndex(of: UInt8(ascii: "#")) { rest = rest[..<hash] }
        if let mark = rest.utf8.firstIndex(of: UInt8(ascii: "?")) {
            queryText = rest[mark...]
            query = Self.items(queryText.dropFirst())
            rest = rest[..<mark]
        }
        path = rest.isEmpty ? "/" : rest
    }

    /// The path without empty, `.` and `..` segments; nil when it has none.
    static func cleaned(_ path: String) -> String? {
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

    /// The pairs of `a=1&b=2`, decoded as HTML forms are.
    private static func items(_ text: Substring) -> [(name: String, value: String)] {
        text.utf8.split(separator: UInt8(ascii: "&")).map { pair in
            let parts = pair.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
            return (
                name: PercentEncoding.decoded(Substring(parts[0]), isForm: true),
                value: parts.count == 2 ? PercentEncoding.decoded(Substring(parts[1]), isForm: true) : ""
            )
        }
    }
}

extension Substring {
    fileprivate func range(ofFirst text: String) -> Range<Index>? {
        var start = startIndex
        while start < endIndex {
            if self[start...].hasPrefix(text) { return start..<index(start, offsetBy: text.count) }
            start = index(after: start)
        }
        return nil
    }
}

extension HTTPRequest {
    init(method: String, target: String, headers: [Header] = [], body: [UInt8]) {
        let parts = RequestTarget(target)
        self.init(method: method, path: String(parts.path), query: parts.query, headers: headers, body: body)
        self.target = target
    }

    /// The query as sent, with its question mark.
    var queryText: Substring { RequestTarget(target).queryText }

    /// The request as its handler sees it. HEAD is handled as GET; the connection omits the body.
    func routed(to path: some StringProtocol) -> HTTPRequest {
        var call = self
        call.path = String(path)
        if method == "HEAD" { call.method = "GET" }
        return call
    }
}
