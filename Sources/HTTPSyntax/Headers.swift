package typealias Header = (name: String, value: String)

/// Headers in the order in which they were sent. Names are compared without case.
///
/// An array of pairs, which is what `Sockets` and `OpenAPIContract` take.
package typealias Headers = [Header]

extension Headers {
    /// The value of the first header of that name.
    package subscript(name: String) -> String? {
        for header in self where header.name.isSame(ignoringCaseOf: name) { return header.value }
        return nil
    }

    package func values(of name: String) -> [String] {
        filter { $0.name.isSame(ignoringCaseOf: name) }.map(\.value)
    }

    package mutating func remove(_ names: String...) {
        removeAll { header in names.contains { $0.isSame(ignoringCaseOf: header.name) } }
    }

    /// Whether a request with these headers is a browser's CORS preflight.
    package func isPreflight(method: String) -> Bool {
        method == "OPTIONS" && self["Access-Control-Request-Method"] != nil
    }

    /// About how much memory they hold: their text, and 100 bytes for each.
    package var memoryBytes: Int { reduce(0) { $0 + 100 + $1.name.utf8.count + $1.value.utf8.count } }
}

extension String {
    /// Whether this is a token as RFC 9110, 5.6.2 defines it, which a method and the name of a header must be.
    package var isHTTPToken: Bool {
        !isEmpty
            && utf8.allSatisfy { byte in
                switch Unicode.Scalar(byte) {
                case "a"..."z", "A"..."Z", "0"..."9": true
                default: "!#$%&'*+-.^_`|~".utf8.contains(byte)
                }
            }
    }
}
