import BodyCoding
import NIOHTTP1
import OpenAPIContract

/// Whether a body is buffered in full for validation, or streamed through unread.
enum BodyPlan: Equatable {
    case hold
    /// - Parameter reason: Why it is not checked, for the report.
    case pass(reason: String)

    /// Buffers a body if it is JSON, its content coding is supported, and its declared length is within the limit.
    ///
    /// - Parameter isAnyTypeRead: Whether a body that is not JSON is buffered too.
    private init(_ headers: HTTPHeaders, limitBytes: Int, isAnyTypeRead: Bool = false) {
        let codings = ContentCoding.names(in: headers)
        let length = headers.first(name: "Content-Length").flatMap { Int($0) }
        let hasBody = length.map { $0 > 0 } ?? true
        if !hasBody {
            self = .hold
        } else if !ContentCoding.canDecode(codings) {
            self = .pass(reason: "compressed with \(codings.joined(separator: ", "))")
        } else if let length, length > limitBytes {
            self = .pass(reason: Self.tooLong(limitBytes))
        } else if isAnyTypeRead {
            self = .hold
        } else if let type = headers.first(name: "Content-Type") {
            let name = MediaTypeName(type)
            self = name.isJSON ? .hold : .pass(reason: name.subtype.isEmpty ? "no media type" : "\(name)")
        } else {
            // The headers alone show that Content-Type is missing. The body is buffered only if it is known to be
            // short, so that the report can show it.
            self = length == nil ? .pass(reason: "no content type") : .hold
        }
    }

    /// A request with neither Content-Length nor chunked encoding has no body.
    static func ofRequest(_ head: HTTPRequestHead, limitBytes: Int) -> BodyPlan {
        let isFramed = head.headers.contains(name: "Content-Length") || HeaderRules.isChunked(head.headers)
        return isFramed ? BodyPlan(head.headers, limitBytes: limitBytes) : .hold
    }

    /// Only its body tells the router's own 404 or 405, which is plain text, from a gateway's.
    static func ofResponse(_ head: HTTPResponseHead, limitBytes: Int) -> BodyPlan {
        BodyPlan(head.headers, limitBytes: limitBytes, isAnyTypeRead: [404, 405].contains(head.status.code))
    }

    static func tooLong(_ limitBytes: Int) -> String { "longer than \(limitBytes) bytes" }
}
