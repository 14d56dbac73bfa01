import BodyCoding
import ContractReport
import HTTPSyntax
import NIOHTTP1
import OpenAPIContract

extension RecordedExchange {
    /// Whether either message declares a content coding.
    var isCompressed: Bool {
        requestHeaders["Content-Encoding"] != nil || responseHeaders["Content-Encoding"] != nil
    }

    /// Decompresses both bodies for validation.
    ///
    /// - Returns: A violation for each body that is not in the coding it declares.
    mutating func decodeBodies(limitBytes: Int) -> (request: [Violation], response: [Violation]) {
        guard isCompressed else { return ([], []) }
        let request = Self.decode(&requestBody, &requestHeaders, .requestBody, limitBytes)
        return (request, Self.decode(&responseBody, &responseHeaders, .responseBody, limitBytes))
    }

    private static func decode(
        _ body: inout RecordedBody, _ headers: inout [Field], _ location: Violation.Location, _ limitBytes: Int
    ) -> [Violation] {
        let names = ContentCoding.names(in: HTTPHeaders(headers.map { ($0.name, $0.value) }))
        guard case .whole(var bytes) = body, !bytes.isEmpty, !names.isEmpty else { return [] }
        for coding in names.reversed().compactMap({ ContentCoding(name: $0) }) {
            do throws(ContentCoding.Failure) {
                bytes = try coding.decode(bytes, limitBytes: limitBytes)
            } catch {
                guard case .corrupt(let reason) = error else {
                    body = .unread(reason: BodyPlan.tooLong(limitBytes))
                    return []
                }
                body = .unread(reason: "invalid \(coding.rawValue) data")
                return [
                    Violation(
                        location: location, pointer: "", keyword: "Content-Encoding", schemaPointer: "RFC 9110, 8.4",
                        expected: "valid \(coding.rawValue) data", found: reason)
                ]
            }
        }
        body = .whole(bytes)
        // Reports and their curl commands show the decoded body, which these headers no longer describe.
        headers.remove("Content-Encoding", "Content-Length")
        return []
    }
}
