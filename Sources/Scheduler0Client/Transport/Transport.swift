import HTTPSyntax

#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

/// Sends one request and returns its response. The default is ``HTTPTransport``, and a test can supply its own.
public protocol Transport: Sendable {
    /// Returns the response whatever its status, and follows no redirect.
    ///
    /// - Throws: ``TransportError`` if no response arrives. The method must return or throw within `timeout`.
    func exchange(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse
}

public struct TransportRequest: Hashable, Sendable {
    /// The request's operation ID in the OpenAPI document, or an empty string if it has none.
    public var operationID: String
    /// The HTTP method, in upper case.
    public var method: String
    /// The absolute, percent-encoded URL.
    public var url: String
    public var headers: [HeaderField]
    /// This is empty if the request has no body.
    public var body: [UInt8]

    public init(operationID: String = "", method: String, url: String, headers: [HeaderField], body: [UInt8] = []) {
        self.operationID = operationID
        self.method = method
        self.url = url
        self.headers = headers
        self.body = body
    }
}

public struct TransportResponse: Hashable, Sendable {
    public var status: Int
    public var headers: [HeaderField]
    public var body: [UInt8]
    /// Why the first attempt failed, if the transport had to repeat a read.
    package var repeatedAfter: String?

    public init(status: Int, headers: [HeaderField], body: [UInt8]) {
        self.status = status
        self.headers = headers
        self.body = body
    }

    /// Returns the value of the first header with this name, ignoring case.
    public func header(_ name: String) -> String? { headers[name] }
}

public struct HeaderField: Hashable, Sendable {
    public var name: String
    public var value: String

    public init(_ name: String, _ value: String) {
        self.name = name
        self.value = value
    }
}

extension HeaderField: NamedField {}

public enum TransportError: Error, Hashable, Sendable {
    /// No complete response arrived. The string says why.
    case unreachable(String)
    case timedOut
    case cancelled
}

extension TransportError: CustomStringConvertible, LocalizedError {
    public var errorDescription: String? { description }

    public var description: String {
        switch self {
        case .unreachable(let reason): reason
        case .timedOut: "the request timed out"
        case .cancelled: "the request was cancelled"
        }
    }
}
