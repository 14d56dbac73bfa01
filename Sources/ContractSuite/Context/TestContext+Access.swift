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
        if operation.isOmitted, !operation.isCore, response.showsAbsence(of: operation) {
            recorder.state.withLock { $0.seen.findings = [] }
            throw skipped(because: SkipReason.missingRoute)
        }
        if response.status == status, operation.isOmitted || !operation.documents(status) {
            // The user's document says nothing of this response, so only its status counts.
            recorder.state.withLock { state in state.seen.findings.removeAll { !$0.violations.isEmpty } }
        }
        try expect(response, status: status, word)
    }
}

extension RawResponse {
    /// Whether a router or a gateway has kept the request from the operation, in whatever words.
    fileprivate func showsAbsence(of operation: SuiteOperation) -> Bool {
        let isFromAPI = json?["success"] != nil
        switch status {
        case 403: return !isFromAPI
        // The operation itself returns 404 for the unknown ID.
        case 404: return !isFromAPI || !operation.hasPathParameter
        default: return [405, 410, 501].contains(status)
        }
    }
}
