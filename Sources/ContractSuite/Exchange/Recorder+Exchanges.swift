import ContractReport
import HTTPSyntax
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

extension Recorder {
    func exchange(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse {
        try await exchange(request, timeout: timeout, isDocumented: true)
    }

    /// Sends a request, validates the response and records the exchange.
    ///
    /// - Parameter isDocumented: Whether the OpenAPI document has this method and path.
    func exchange(
        _ request: TransportRequest, timeout: Duration, isDocumented: Bool
    ) async throws(TransportError) -> TransportResponse {
        let operationID = operationID(of: request)
        if let reason = whyWithheld(request) {
            state.withLock { $0.seen.skipReason = reason }
            throw .unreachable(reason)
        }
        if let page = try await pageInParts(request, timeout: timeout) { return page }
        var (response, exchange, rest) = try await send(request, timeout, isRecorded: true)
        if let completed = RequiredPaging.completed(request, after: response, operationID) {
            let second = try await send(completed, timeout, isRecorded: true)
            if second.response.status == 200 {
                let finding = RequiredPaging.finding(exchange, operationID)
                state.withLock { state in
                    state.report.add(finding)
                    state.seen.addedPaging = true
                }
            }
            (response, exchange, rest) = second
        }
        let isHidden = await isHidden(request, exchange, timeout: timeout)
        note(exchange, isDocumented: isDocumented, isHidden: isHidden)
        // The client would follow the redirect to the gateway's login.
        if isHidden, case .redirect = GatewayFault(exchange) { throw .unreachable(SkipReason.missingRoute) }
        try await Self.pause(rest)
        try await RowGuard(recorder: self, timeout: timeout).confirmRows(createdBy: request, response)
        return response
    }

    /// Sends a request without validating the response or counting it in the report.
    func unrecorded(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse {
        let (response, exchange, _) = try await send(request, timeout, isRecorded: false)
        state.withLock { $0.last = Recorded(exchange: exchange, operationID: nil, json: nil) }
        return response
    }

    /// Sends a request at the run's pace, without retrying or recording it.
    func once(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse {
        let permitted = try await RowGuard(recorder: self, timeout: timeout).permit(request)
        try await Self.pause(state.withLock { $0.pace.turn(at: .now) })
        return try await errorForms.inEnvelope(transmit(permitted, timeout))
    }

    /// Sends writes so that they overlap, each of them once, and then validates their responses.
    ///
    /// An interrupt waits for the responses, since a row that appears after the clean-up would stay.
    ///
    /// - Returns: The response to each request, or nil if it is throttled. The report leaves those out.
    func exchangeAtOnce(
        _ requests: [TransportRequest], timeout: Duration, isThrottled: (RecordedExchange) -> Bool
    ) async throws(TransportError) -> [RawResponse?] {
        let rowGuard = RowGuard(recorder: self, timeout: timeout)
        var permitted: [PermittedRequest] = []
        for request in requests { permitted.append(try await rowGuard.permit(request)) }
        try await Self.pause(state.withLock { $0.pace.turn(at: .now) })
        if Task.isCancelled { throw .cancelled }
        let tasks = permitted.map { request in Task { await timed(request, timeout) } }
        var results: [(response: Result<TransportResponse, TransportError>, took: Duration)] = []
        for task in tasks { results.append(await task.value) }
        var responses: [RawResponse?] = []
        for (request, (result, took)) in zip(requests, results) {
            if case .failure(let error) = result { noteSilence(request, error, timeout, took: took) }
            let response = try result.get()
            let exchange = recorded(request, response, took: took)
            if isThrottled(exchange) {
                responses.append(nil)
            } else {
                note(exchange, isDocumented: true)
                responses.append(RawResponse(errorForms.inEnvelope(response), source: last))
            }
        }
        // A rate limit that the run has kept so far must not meet the next request.
        let inSequence = (results.map(\.took).min() ?? .zero) * requests.count
        try await Self.pause(max(inSequence, responses.contains { $0 == nil } ? .seconds(1) : .zero))
        for (request, result) in zip(requests, results) {
            try await rowGuard.confirmRows(createdBy: request, result.response.get())
        }
        return responses
    }

    private func timed(_ request: PermittedRequest, _ timeout: Duration) async -> (
        Result<TransportResponse, TransportError>, Duration
    ) {
        let started = ContinuousClock.now
        do { return (.success(try await transmit(request, timeout)), .now - started) } catch {
            return (.failure(error), .now - started)
        }
    }

    /// Sends a request that may end the node. It returns nil if the node no longer responds, which is no finding.
    func lastExchange(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse?
    {
        let permitted = try await RowGuard(recorder: self, timeout: timeout).permit(request)
        try await Self.pause(state.withLock { $0.pace.turn(at: .now) })
        let started = ContinuousClock.now
        guard let response = try? await transmit(permitted, timeout) else { return nil }
        let exchange = recorded(request, response, took: .now - started)
        if case .lostServer = GatewayFault(exchange) { return nil }
        note(exchange, isDocumented: true)
        return errorForms.inEnvelope(response)
    }

    /// Every request leaves through here, so that no created row is missed.
    private func transmit(
        _ permitted: PermittedRequest, _ timeout: Duration
    ) async throws(TransportError) -> TransportResponse {
        let request = permitted.request
        var identified = request
        identified.headers.append(HeaderField("User-Agent", userAgent))
        if let mockCopy { identified.headers.append(HeaderField(MockCopy.header, mockCopy.name)) }
        var received: TransportResponse?
        defer {
            if request.method != "GET", let operationID = operationID(of: request) {
                state.withLock { state in
                    state.created.note(request, received, operationID, mark: runMark)
                    state.credentials.note(request, received, operationID)
                    state.aftermath.note(operationID, status: received?.status)
                    if operationID == "restoreDatabase", !(400..<500).contains(received?.status ?? 0) {
                        state.guarded.noteRestore()
                    }
                }
            }
        }
        var response = try await inner.exchange(identified, timeout: timeout)
        // Secrets are masked here, because scenarios quote responses in their failure messages.
        let added = AddedHeaders(target.addedHeaders)
        response.headers = response.headers.map { HeaderField($0.name, added.masked(header: $0.value)) }
        response.body = added.masked(body: response.body, status: response.status)
        received = response
        return response
    }

    /// Why the request must not be sent, or nil if it may.
    func whyWithheld(_ request: TransportRequest) -> String? {
        let operationID = operationID(of: request) ?? ""
        // On a server without local executors, a `JobFixture` has 0 for the ID of its own.
        let lacksExecutor = state.withLock { $0.routes.contains("registerLocalExecutor") }
        if lacksExecutor, RowID.named(by: request).contains(RowID(collection: "executors", id: 0)) {
            return SkipReason.missingRoute
        }
        return state.withLock { $0.withheld[operationID] }
    }

    private func operationID(of request: TransportRequest) -> String? {
        operation(request.method, url: request.url)?.id
    }

    private func operationID(of exchange: RecordedExchange) -> String? {
        operation(exchange.method, url: exchange.url)?.id
    }

    func operation(_ method: String, url: String) -> SuiteOperation? {
        target.apiPath(of: url).flatMap { operations.operation(method, $0) }
    }

    /// Sends a request with throttling and retries. `rest` is how long to wait before the next request.
    func send(
        _ request: TransportRequest, _ timeout: Duration, isRecorded: Bool
    ) async throws(TransportError) -> (response: TransportResponse, exchange: RecordedExchange, rest: Duration) {
        let permitted = try await RowGuard(recorder: self, timeout: timeout).permit(request)
        while true {
            try await Self.pause(state.withLock { $0.pace.turn(at: .now) })
            let started = ContinuousClock.now
            var response: TransportResponse
            do throws(TransportError) {
                response = try await transmit(permitted, timeout)
            } catch {
                guard isRecorded, error != .cancelled else { throw error }
                let took = ContinuousClock.now - started
                if error != .timedOut, await isAlwaysClosed(request, timeout: timeout) {
                    note(recorded(request, nil, took: took), isDocumented: true, isHidden: true)
                    throw error
                }
                noteSilence(request, error, timeout, took: took)
                // If only this route is closed, the health check's response keeps the run going.
                if error != .timedOut, unprovenOperation(of: request) != nil { _ = await isUp(timeout: timeout) }
                throw error
            }
            if isRecorded, let reason = response.repeatedAfter { noteRepeat(of: request, after: reason) }
            let exchange = recorded(request, response, took: ContinuousClock.now - started)
            response = errorForms.inEnvelope(response)
            if await isLastingRefusal(request, exchange, timeout: timeout) { return (response, exchange, .zero) }
            switch step(after: exchange, isRecorded: isRecorded) {
            case .again(let pause): try await Self.pause(pause)
            case .rest(let pause): return (response, exchange, pause)
            case .take, .stop: return (response, exchange, .zero)
            }
        }
    }

    private static func pause(_ duration: Duration) async throws(TransportError) {
        guard duration > .zero else { return }
        do { try await Task.sleep(for: duration) } catch { throw .cancelled }
    }

    private func recorded(
        _ request: TransportRequest, _ response: TransportResponse?, took: Duration
    ) -> RecordedExchange {
        var exchange = RecordedExchange(
            method: request.method, url: request.url,
            requestHeaders: request.headers.map { .init($0.name, $0.value) }, requestBody: .whole(request.body),
            status: response?.status, responseHeaders: (response?.headers ?? []).map { .init($0.name, $0.value) },
            responseBody: .whole(response?.body ?? []), durationMilliseconds: took / .milliseconds(1))
        exchange.isDocumentedError = response.map(errorForms.include) == true
        exchange.credentials = state.withLock { $0.credentials.kinds(in: request.headers, target) }
        return AddedHeaders(target.addedHeaders).masked(in: exchange)
    }

    // MARK: - Throttling and retries

    private func step(after exchange: RecordedExchange, isRecorded: Bool) -> Pace.Step {
        let fault = RateLimit.fault(of: exchange)
        let retryAfter = RateLimit.retryAfter(of: exchange, now: wall())
        return state.withLock { state in
            // After giving up, the clean-up tries each request once.
            guard state.end == nil else { return .take }
            if state.seen.routeMayBeAbsent, retryAfter == nil, [429, 502, 503, 504].contains(exchange.status) {
                return .take
            }
            state.counterWrites.note(exchange)
            if fault == nil, state.availability.takesNoWrites(exchange) { state.end = Availability.noWrites }
            let step = state.pace.step(
                after: fault, retryAfter: retryAfter, isRead: ["GET", "HEAD"].contains(exchange.method), at: .now)
            switch step {
            case .again where !isRecorded: break
            case .again:
                state.report.exchangeCount += 1
                state.refusals.append(
                    Finding(
                        // With Retry-After a client can recover, so the rejection is only a warning.
                        severity: retryAfter == nil ? .violation : .warning,
                        operationID: operationID(of: exchange), exchange: exchange, fault: fault))
            case .take, .rest: flushRefusals(&state, hasRecovered: fault == nil)
            case .stop(let reason):
                // A run that ends early must not pass.
                state.refusals.append(
                    Finding(operationID: operationID(of: exchange), exchange: exchange, fault: fault))
                for index in state.refusals.indices { state.refusals[index].severity = .violation }
                flushRefusals(&state, hasRecovered: false)
                state.end = state.end ?? reason
            }
            return step
        }
    }

    /// Adds the rejected attempts to the report. A 503 whose retry got through is reported as rate limiting.
    private func flushRefusals(_ state: inout State, hasRecovered: Bool) {
        for var finding in state.refusals {
            if hasRecovered, case .lostServer(status: 503) = finding.fault { finding.fault = .rateLimit(status: 503) }
            state.availability.note([finding])
            state.report.add(finding)
        }
        state.refusals = []
    }

    private func noteSilence(_ request: TransportRequest, _ error: TransportError, _ timeout: Duration, took: Duration)
    {
        let reason =
            switch error {
            case .unreachable(let reason): reason
            case .timedOut: "none within \(timeout.components.seconds) seconds"
            case .cancelled: "cancelled"
            }
        let exchange = recorded(request, nil, took: took)
        let fault = GatewayFault.noAnswer(reason: reason)
        state.withLock { state in
            if case .stop(let reason) = state.pace.step(after: fault, isRead: false, at: .now) {
                state.end = state.end ?? reason
            }
            let operationID = operationID(of: exchange)
            state.report.exchangeCount += 1
            state.last = Recorded(exchange: exchange, operationID: operationID, json: nil)
            state.seen.findings.append(Finding(operationID: operationID, exchange: exchange, fault: fault))
        }
    }

    /// This is only a warning, because a server may close an idle connection just as a request arrives.
    private func noteRepeat(of request: TransportRequest, after reason: String) {
        let finding = Finding(
            severity: .warning, operationID: operationID(of: request), exchange: recorded(request, nil, took: .zero),
            fault: .noAnswer(reason: "a read on a reused connection had to be repeated (\(reason))"))
        state.withLock { state in
            state.report.exchangeCount += 1
            state.report.add(finding)
        }
    }
}
