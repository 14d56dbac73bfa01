import HTTPSyntax
import OpenAPIContract

/// Headers of a response that must come once: a browser that finds two of the first keeps the response from the page, and a
/// gateway that adds what the server sends already doubles them.
///
/// Documented: Fetch standard, CORS check; RFC 9110, 5.3.
enum SingleHeaders {
    private static let names = [
        "Access-Control-Allow-Origin", "Access-Control-Allow-Credentials", "Content-Type", "Location",
    ]

    static func violations(_ exchange: RecordedExchange) -> [Violation] {
        names.compactMap { name in
            let values = exchange.responseHeaders.values(of: name)
            // Some gateways join the two: `*, *`.
            let isJoined = name.hasPrefix("Access") && values.contains { $0.contains(",") }
            guard values.count > 1 || isJoined else { return nil }
            return Violation(
                location: .responseHeader(name), pointer: "", keyword: "once", schemaPointer: "RFC 9110, 5.3",
                expected: "the header once", found: values.joined(separator: " and "))
        }
    }
}
