import ContractReport
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

/// The requests of the checks that go through every operation.
extension TestContext {
    /// The operations that are safe to send when an error response is expected. Destructive ones need `--may-harm`,
    /// because a faulty server might carry them out.
    var refusableOperations: [SuiteOperation] {
        operations.all.filter { permissions.allow(.cluster) || !$0.isHarmful }
    }

    /// The caller for an operation that needs admin rights, or nil for the usual one.
    func adminCaller(for operation: SuiteOperation) -> RawCaller? {
        guard operation.scope == .admin else { return nil }
        // A custom write may act in the account of its key, so it does not get the user's.
        let needsOwnKey = operation.isCustomWrite && callers.login == nil
        return (needsOwnKey ? callers.scoped[.admin]?.client : callers.admin).map(RawCaller.client)
    }

    /// Expects a 401 or 403 for this caller, also if the user's document lacks the operation or that status.
    func expectDenial(of operation: SuiteOperation, as caller: RawCaller, status: Int, _ word: String) async throws {
        let mayBeAbsent = operation.isOmitted && !operation.isCore
        recorder.state.withLock { $0.seen.routeMayBeAbsent = mayBeAbsent }
        let response = try await raw(operation.method, operation.path(), operation.invalidBody, as: caller)
        if mayBeAbsent, try await showsAbsence(of: operation, response, to: caller, expected: status) {
            recorder.state.withLock { state in
                state.seen.findings = []
                state.routes.unreached.insert(operation.id)
            }
            throw skipped(because: SkipReason.missingRoute)
        }
        if response.status == status, operation.isOmitted || !operation.documents(status) {
            // The user's document says nothing of this response, so only its status counts.
            recorder.state.withLock { state in state.seen.findings.removeAll { !$0.violations.isEmpty } }
        } else {
            try expect(response, status: status, word)
        }
    }

    /// Whether a router or a gateway has kept the request from the operation, in whatever words.
    private func showsAbsence(
        of operation: SuiteOperation, _ response: RawResponse, to caller: RawCaller, expected: Int
    ) async throws -> Bool {
        func isRepeated(forID id: String = String(RowID.unknown), as caller: RawCaller) async throws -> Bool {
            let other = try await probe(operation.method, operation.path(id: id), operation.invalidBody, as: caller)
            let message = response.data.text.replacing("/\(RowID.unknown)", with: "/\(id)")
            return other.status == response.status && other.data.text == message
        }
        let isFromAPI = response.json?["success"] != nil
        switch response.status {
        case 200:
            // For an unknown path, a gateway may return nothing, and a web application its page.
            let fault = response.source.flatMap { GatewayFault($0.exchange) }
            if response.body.isEmpty || fault == .ownPage(status: 200) { return true }
            return try await isRoutersResponse(response, to: operation)
        case 401, 403:
            guard isFromAPI else { return true }
            guard response.status != expected else { return false }
            // A blocked path gives the same response with and without a login.
            return try await isRepeated(as: expected == 401 ? .client(client) : .nobody)
        case 404 where isFromAPI && operation.hasPathParameter:
            // The operation itself returns 404 for the unknown ID, but would not say the same of a malformed one.
            return try await isRepeated(forID: "abc", as: .client(client))
        // The API's own 429, such as that for a used-up AI quota, comes from the operation.
        case 429 where response.source.flatMap({ RateLimit.fault(of: $0.exchange) }) != nil, 502...504:
            return try await isRepeated(as: caller)
        case 300..<400, 404, 405, 410, 501: return true
        default: return try await isRoutersResponse(response, to: operation)
        }
    }

    /// Whether the server gives the same error response to a path or a method that it cannot have.
    private func isRoutersResponse(_ response: RawResponse, to operation: SuiteOperation) async throws -> Bool {
        guard response.status >= 400 || response.json?["success"] == false else { return false }
        let unknown = "no-such-route"
        // A router's message may repeat the request's method and path, and may have an ID or a time.
        let echoes = Set(operation.literalSegments + [unknown, operation.method, "GET", "POST"])
        func words(of response: RawResponse) -> [Substring] {
            response.content.text.split { !$0.isLetter && !$0.isNumber && $0 != "-" }
                .filter { !echoes.contains(String($0)) && !$0.contains(where: \.isNumber) }
        }
        func isRepeated(by method: String, _ path: String, as caller: RawCaller) async throws -> Bool {
            let other = try await probe(method, path, nil, as: caller)
            return other.status == response.status && words(of: other) == words(of: response)
        }
        // A read exists if a login changes its response.
        let path = operation.path()
        if operation.method == "GET", try await !isRepeated(by: "GET", path, as: .client(client)) { return false }
        let neighbour = path.replacing("/\(operation.literalSegments.last ?? unknown)", with: "/\(unknown)")
        if try await isRepeated(by: "GET", neighbour, as: .client(client)) { return true }
        // The routing scenario sends this wrong method too.
        guard !operations.mentions("POST", "/healthcheck") else { return false }
        return try await isRepeated(by: "POST", "/healthcheck", as: .nobody)
    }

    /// Sends a request that is left out of the report.
    private func probe(_ method: String, _ path: String, _ body: JSON?, as caller: RawCaller) async throws
        -> RawResponse
    {
        let request = rawRequest(method, path, body?.serialized() ?? [], caller)
        return try await RawResponse(recorder.send(request, options.timeout, isRecorded: false).response)
    }
}
