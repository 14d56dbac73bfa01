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
        }
        try expect(response, status: status, word)
    }

    /// Whether a router or a gateway has kept the request from the operation, in whatever words.
    private func showsAbsence(
        of operation: SuiteOperation, _ response: RawResponse, to caller: RawCaller, expected: Int
    ) async throws -> Bool {
        func isRepeated(forID id: String = String(RowID.unknown), as caller: RawCaller) async throws -> Bool {
            let body = operation.invalidBody?.serialized() ?? []
            let request = rawRequest(operation.method, operation.path(id: id), body, caller)
            let probe = try await RawResponse(recorder.send(request, options.timeout, isRecorded: false).response)
            let message = response.data.text.replacing("/\(RowID.unknown)", with: "/\(id)")
            return probe.status == response.status && probe.data.text == message
        }
        let isFromAPI = response.json?["success"] != nil
        switch response.status {
        case 200:
            // For an unknown path, a gateway may return nothing, and a web application its page.
            let fault = response.source.flatMap { GatewayFault($0.exchange) }
            return response.body.isEmpty || fault == .ownPage(status: 200)
        case 401, 403:
            guard isFromAPI else { return true }
            guard response.status != expected else { return false }
            // A blocked path gives the same response with and without a login.
            return try await isRepeated(as: expected == 401 ? .client(client) : .nobody)
        case 404 where isFromAPI && operation.hasPathParameter:
            // The operation itself returns 404 for the unknown ID, but would not say the same of a malformed one.
            return try await isRepeated(forID: "abc", as: .client(client))
        case 502...504: return try await isRepeated(as: caller)
        case 300..<400, 404, 405, 410, 501: return true
        default: return false
        }
    }
}
