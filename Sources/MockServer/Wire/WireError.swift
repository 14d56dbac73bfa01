import MockCore
import NIOHTTP1
import WireJSON

/// Why a request is rejected at the HTTP level, before it is routed.
enum WireError: Error, Equatable {
    case malformed(String)
    case headTooLarge
    case bodyTooLarge(limitBytes: Int)
    /// A long body could not be written to its temporary file.
    case noRoom(String)
    case headTooSlow(seconds: Double)
    case bodyTooSlow(seconds: Double)
    case unsupportedVersion
    case unsupportedTransferCoding(String)
    case unsupportedExpectation(String)

    var status: Int {
        switch self {
        case .malformed: 400
        case .headTooSlow, .bodyTooSlow: 408
        case .bodyTooLarge: 413
        case .unsupportedExpectation: 417
        case .headTooLarge: 431
        case .unsupportedTransferCoding: 501
        case .unsupportedVersion: 505
        case .noRoom: 507
        }
    }

    var message: String {
        switch self {
        case .malformed(let what): "malformed HTTP request: \(what)"
        case .headTooLarge: "the request line or the headers are too long"
        case .bodyTooLarge(let limit): "the request body is longer than \(limit) bytes"
        case .noRoom(let reason): "the request body cannot be written to a temporary file: \(reason)"
        case .headTooSlow(let seconds): "the request headers did not arrive within \(seconds.plain) s"
        case .bodyTooSlow(let seconds): "the request body did not arrive within \(seconds.plain) s"
        case .unsupportedVersion: "only HTTP/1.1 and HTTP/1.0 with CRLF line endings are supported"
        case .unsupportedTransferCoding(let coding): "the transfer coding \(coding) is not supported; use chunked"
        case .unsupportedExpectation(let text): "the expectation \(text) is not supported; use 100-continue"
        }
    }

    /// The error response in the API's envelope. The connection closes after it, because the rest of the rejected
    /// request cannot be told from the next one.
    var response: HTTPResponse {
        let body: JSON = ["data": .string(message), "success": false]
        return HTTPResponse(status: status, headers: [("Content-Type", "application/json")], body: .json(body))
    }
}

extension Double {
    /// The number without a needless `.0`.
    fileprivate var plain: String { self == rounded() ? String(Int(self)) : String(self) }
}

extension WireError {
    /// Translates an error of NIO's parser into one for the client.
    init(_ error: HTTPParserError) {
        switch error {
        case .headerOverflow: self = .headTooLarge
        case .invalidVersion: self = .unsupportedVersion
        case .invalidMethod: self = .malformed("unknown HTTP method")
        case .invalidURL: self = .malformed("the request target contains a character that must be percent-encoded")
        case .invalidHeaderToken: self = .malformed("a header contains an invalid character")
        case .invalidContentLength, .unexpectedContentLength: self = .malformed("Content-Length")
        case .invalidChunkSize: self = .malformed("chunk size")
        default: self = .malformed("not HTTP/1.1")
        }
    }
}
