// This file is compiled only if the package trait `AsyncHTTPClient` is enabled. See docs/upgrading.md.
#if AsyncHTTPClient
    public import AsyncHTTPClient
    import NIOCore
    import NIOHTTP1
    import Sockets

    extension HTTPTransport {
        /// A configuration for HTTP/1.1 without redirects, decompression or connection retries.
        @available(*, deprecated, message: "use HTTPTransport(trusting:), or your own Transport")
        public static var configuration: AsyncHTTPClient.HTTPClient.Configuration {
            var configuration = AsyncHTTPClient.HTTPClient.Configuration(
                redirectConfiguration: .disallow, timeout: .init(connect: .seconds(10)), decompression: .disabled)
            configuration.httpVersion = .http1Only
            configuration.connectionPool.retryConnectionEstablishment = false
            return configuration
        }

        /// - Parameter client: Must not follow redirects; see ``configuration``.
        @available(*, deprecated, message: "use HTTPTransport(trusting:), or your own Transport")
        public init(_ client: AsyncHTTPClient.HTTPClient) {
            self.init()
            replacement = AsyncHTTPClientTransport(client: client)
        }
    }

    private struct AsyncHTTPClientTransport: Transport {
        private static let timeouts: [HTTPClientError] = [
            .deadlineExceeded, .readTimeout, .writeTimeout, .connectTimeout, .getConnectionFromPoolTimeout,
            .tlsHandshakeTimeout,
        ]

        let client: AsyncHTTPClient.HTTPClient

        func exchange(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse
        {
            guard HTTPAddress(request.url) != nil else { throw .unreachable("its URL is not valid") }
            do {
                // The client's own deadline does not cover the response body.
                return try await withThrowingTaskGroup(of: TransportResponse.self) { group in
                    group.addTask { try await send(request) }
                    group.addTask {
                        try await Task.sleep(for: min(timeout, .seconds(1_000_000)))
                        throw HTTPClientError.deadlineExceeded
                    }
                    defer { group.cancelAll() }
                    guard let first = try await group.next() else { throw CancellationError() }
                    return first
                }
            } catch let error as HTTPClientError where Self.timeouts.contains(error) {
                throw .timedOut
            } catch {
                throw Task.isCancelled ? .cancelled : .unreachable(NetworkErrorWords.describe(error))
            }
        }

        private func send(_ request: TransportRequest) async throws -> TransportResponse {
            var outgoing = HTTPClientRequest(url: request.url)
            outgoing.method = HTTPMethod(rawValue: request.method)
            outgoing.headers = HTTPHeaders(request.headers.map { ($0.name, $0.value) })
            if !request.body.isEmpty { outgoing.body = .bytes(request.body) }
            let response = try await client.execute(outgoing, deadline: .distantFuture)
            let body = try await response.body.collect(upTo: HTTPTransport.responseLimitBytes)
            return TransportResponse(
                status: Int(response.status.code), headers: response.headers.map { HeaderField($0.name, $0.value) },
                body: Array(buffer: body))
        }
    }
#endif
