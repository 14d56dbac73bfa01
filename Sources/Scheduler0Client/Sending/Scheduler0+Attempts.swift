import HTTPSyntax

extension Scheduler0 {
    /// Sends a request, with the redirects and retries that the client allows. It throws unless the status is 2xx.
    func exchange(_ request: TransportRequest) async throws(Scheduler0Error) -> TransportResponse {
        var attempt = 1
        while true {
            var retryAfter: Duration?
            do throws(Scheduler0Error) {
                let response = try await followed(request)
                if (200..<300).contains(response.status) { return response }
                retryAfter = RetryAfter.delay(in: response.header)
                throw .refused(.init(response))
            } catch {
                guard retries.allowsRetry(after: error, attempt: attempt, isWrite: request.isWrite) else { throw error }
            }
            let pause = retries.pause(afterAttempt: attempt, retryAfter: retryAfter)
            do { try await Task.sleep(for: pause) } catch { throw .cancelled }
            attempt += 1
        }
    }

    private func followed(_ original: TransportRequest) async throws(Scheduler0Error) -> TransportResponse {
        var request = original
        var redirects = 0
        while true {
            let response = try await once(request)
            guard (300..<400).contains(response.status) else { return response }
            let destination = try Self.destination(of: response, to: request)
            guard redirects < redirectLimit, original.mayBeRedirected(from: request.url, to: destination) else {
                throw .redirected(to: destination)
            }
            request.url = destination
            redirects += 1
        }
    }

    private static func destination(
        of redirect: TransportResponse, to request: TransportRequest
    ) throws(Scheduler0Error) -> String {
        guard let location = redirect.header("Location") else { throw .redirected(to: Scheduler0Error.noLocation) }
        if request.isWrite, redirect.status == 303 {
            throw .unexpected(redirect, "the write may have been processed, so it is not sent again to \(location)")
        }
        let source = URLParts(request.url)
        var url = source.resolving(location)
        guard BaseURL(url.origin) != nil else { throw .redirected(to: location) }
        // A follower omits the query when it redirects to its leader, so keep the original one.
        url.query = url.query ?? source.query
        return url.origin + url.target
    }

    private func once(_ request: TransportRequest) async throws(Scheduler0Error) -> TransportResponse {
        guard !Task.isCancelled else { throw .cancelled }
        do throws(TransportError) {
            return try await transport.exchange(request, timeout: timeout)
        } catch {
            switch error {
            case .unreachable(let reason): throw .unreachable(reason)
            case .timedOut: throw .timedOut(after: timeout)
            case .cancelled: throw .cancelled
            }
        }
    }
}

extension TransportRequest {
    fileprivate var isWrite: Bool { method != "GET" }
}
