import HTTPSyntax
import OpenAPIContract

/// Checks the response headers that must not be repeated. A gateway repeats one if it adds what the server already
/// sends, and a browser blocks a response that has two `Access-Control-Allow-Origin` headers.
///
/// Documented: Fetch standard, CORS check; RFC 9110, 5.3.
enum SingleHeaders {
    private static let names = [
        "Access-Control-Allow-Origin", "Access-Control-Allow-Credentials", "Content-Type", "Location",
    ]

    static func violations(_ exchange: RecordedExchange) -> [Violation] {
        names.compactMap { name in
            let values = exchange.responseHeaders.values(of: name)
            // Some gateways join the repeated values in one header, as in `*, *`.
            let isJoined = name.hasPrefix("Access") && values.contains { $0.contains(",") }
            guard values.count > 1 || isJoined else { return nil }
            return Violation(
                location: .responseHeader(name), pointer: "", keyword: "once", schemaPointer: "RFC 9110, 5.3",
                expected: "the header once", found: values.joined(separator: " and "))
        }
    }
}
