package import Sockets

/// Sends requests over HTTP/1.1. An unreachable server is reported at once, without waiting for the timeout.
///
/// A write is sent once, on a new connection. A read is sent again if a reused connection closes before its response.
public struct HTTPTransport: Transport {
    /// The default transport, whose connections all clients in this process share.
    public static let shared = HTTPTransport()

    static let responseLimitBytes = 64 << 20
    /// The error for a response above that limit.
    package static let tooLong = TransportError.unreachable(HTTPClient.tooLong(responseLimitBytes))

    private let client: HTTPClient

    /// - Parameter caFile: A PEM file with certificate authorities to trust besides the system's.
    public init(trusting caFile: String? = nil) { client = HTTPClient(Dialer(trusting: caFile)) }

    package init(dialer: Dialer) { client = HTTPClient(dialer) }

    public func exchange(
        _ request: TransportRequest, timeout: Duration
    ) async throws(TransportError) -> TransportResponse {
        let headers = request.headers.map { (name: $0.name, value: $0.value) }
        do throws(HTTPClient.Failure) {
            let received = try await client.send(
                HTTPClient.Request(
                    request.method, request.url, headers: headers, body: request.body,
                    reading: .whole(limitBytes: Self.responseLimitBytes)), within: timeout)
            var response = TransportResponse(
                status: received.status, headers: received.headers.map { HeaderField($0.name, $0.value) },
                body: received.body)
            response.repeatedAfter = received.repeatedAfter
            return response
        } catch {
            switch error {
            case .timedOut: throw .timedOut
            case .cancelled: throw .cancelled
            case .unanswered(let reason): throw .unreachable(reason)
            }
        }
    }
}
