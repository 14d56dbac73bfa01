import ContractReport
import HTTPSyntax
import OpenAPIContract
import Scheduler0Client
import Synchronization
import WireJSON

/// The requests to routes that a gateway may hide, such as `/cluster`.
extension Recorder {
    /// Sends a request that is left out of the report, and returns nil if it gets no response.
    ///
    /// It waits out a passing 429 or 503. A lasting one neither slows nor ends the run.
    func tryRoute(_ request: TransportRequest, timeout: Duration) async -> RawResponse? {
        var pace = Pace(rate: nil, maximumWait: maximumWait)
        while let response = try? await RawResponse(once(request, timeout: timeout)) {
            let retryAfter = RetryAfter.delay(in: response.header, now: wall())
            guard response.status == 429 || (502...504).contains(response.status) && !response.isFromAPI,
                case .again(let pause) = pace.step(
                    after: .rateLimit(status: response.status), retryAfter: retryAfter, isRead: true, at: .now)
            else { return response }
            try? await Task.sleep(for: pause)
        }
        return nil
    }

    /// Whether the API responds to a health check. If so, the requests before it were no outage.
    func isUp(timeout: Duration) async -> Bool {
        let request = TransportRequest(method: "GET", url: "\(target.baseURL)/api/v1/healthcheck", headers: [])
        guard await tryRoute(request, timeout: timeout)?.isFromAPI == true else { return false }
        state.withLock { _ = $0.pace.step(after: nil, isRead: true, at: .now) }
        return true
    }

    /// The request's operation, if it is optional, needs a login and has never succeeded. An access check of an omitted
    /// one is left to ``AbsenceProbes``.
    func unprovenOperation(of request: TransportRequest) -> SuiteOperation? {
        // The routing scenario sends a wrong method to `/accounts`.
        let match =
            operation(request.method, url: request.url)
            ?? operations.all.first { $0.pathTemplate == target.apiPath(of: request.url) }
        guard let operation = match, !operation.isCore, operation.builtInScope != nil else { return nil }
        return state.withLock { $0.end != nil || $0.seen.routeMayBeAbsent || $0.routes.hasServed(operation.id) }
            ? nil : operation
    }

    /// Whether a gateway always returns this 502, 503 or 504 for the route, while the server is up. Waiting is then of
    /// no use, and the run goes on.
    func isLastingRefusal(_ request: TransportRequest, _ exchange: RecordedExchange, timeout: Duration) async -> Bool {
        guard case .lostServer(let status) = GatewayFault(exchange), let operation = unprovenOperation(of: request)
        else { return false }
        if let known = state.withLock({ $0.routes.isRefused(operation) }) { return known }
        // This takes seconds, since a rate limit can have the same status.
        let read = TransportRequest(method: "GET", url: request.url, headers: [])
        let isRefused = await tryRoute(read, timeout: timeout)?.status == status ? await isUp(timeout: timeout) : false
        state.withLock { $0.routes.note(operation, isRefused: isRefused) }
        return isRefused
    }

    /// For a scenario's request whose connection was closed: whether its operation may be absent, and the same happens
    /// without a login while the server is up. The API itself would return 401.
    func isAlwaysClosed(_ request: TransportRequest, timeout: Duration) async -> Bool {
        guard unprovenOperation(of: request)?.isOmitted == true, operation(request.method, url: request.url) != nil,
            await isUp(timeout: timeout)
        else { return false }
        return await tryRoute(TransportRequest(method: "GET", url: request.url, headers: []), timeout: timeout) == nil
    }

    /// Whether a gateway has denied or redirected a scenario's request to an operation that may be absent.
    func isHidden(_ request: TransportRequest, _ exchange: RecordedExchange, timeout: Duration) async -> Bool {
        guard let operation = unprovenOperation(of: request), operation.isOmitted else { return false }
        switch GatewayFault(exchange) {
        case .redirect: return true
        case .lostServer: return state.withLock { $0.routes.isRefused(operation) } == true
        case .ownPage(let status): return [200, 401, 403, 404, 410, 501].contains(status)
        case nil where exchange.status == 403:
            // The API itself returns 401 without a login.
            let read = TransportRequest(method: "GET", url: request.url, headers: [])
            guard let other = await tryRoute(read, timeout: timeout) else { return false }
            return other.status == 403 && other.data == exchange.envelope?["data"]
        case nil where exchange.status == 404:
            // The API's own 404 cannot be about a row if the operation names none, or names the caller's account.
            let named = RowID.named(by: request).first
            if let named, named.collection == "accounts", named.id != RowID.unknown {
                return request.headers["X-Account-ID"] == String(named.id)
            }
            return operation.builtIn?.response(for: 404) == nil
        default: return false
        }
    }
}
