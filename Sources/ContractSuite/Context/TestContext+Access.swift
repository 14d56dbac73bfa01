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
        let response = try await raw(operation.method, operation.path(), operation.invalidBody, as: caller)
        if operation.isOmitted, !operation.isCore, try await showsAbsence(of: operation, response) {
            recorder.state.withLock { $0.seen.findings = [] }
            throw skipped(because: SkipReason.missingRoute)
        }
        if response.status == status, operation.isOmitted || !operation.documents(status) {
            // The user's document says nothing of this response, so only its status counts.
            recorder.state.withLock { state in state.seen.findings.removeAll { !$0.violations.isEmpty } }
        }
        try expect(response, status: status, word)
    }

    /// Whether a router or a gateway has kept the request from the operation, in whatever words.
    private func showsAbsence(of operation: SuiteOperation, _ response: RawResponse) async throws -> Bool {
        let isFromAPI = response.json?["success"] != nil
        switch response.status {
        case 403: return !isFromAPI
        case 404 where isFromAPI && operation.hasPathParameter: return try await isFromRouter(response, operation)
        default: return [404, 405, 410, 501].contains(response.status)
        }
    }

    /// The operation itself returns 404 for the unknown ID, but would not say the same of a malformed one.
    private func isFromRouter(_ notFound: RawResponse, _ operation: SuiteOperation) async throws -> Bool {
        let body = operation.invalidBody?.serialized() ?? []
        let request = rawRequest(operation.method, operation.path(id: "abc"), body, nil)
        let probe = try await RawResponse(recorder.send(request, options.timeout, isRecorded: false).response)
        return probe.status == 404 && probe.data.text == notFound.data.text.replacing("/\(RowID.unknown)", with: "/abc")
    }
}
