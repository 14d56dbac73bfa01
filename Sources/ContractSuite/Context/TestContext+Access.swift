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
        let response = try await denial(of: operation, as: caller, status: status)
        if response.status == status, operation.isOmitted || !operation.documents(status) {
            // The user's document says nothing of this response, so only its status counts.
            recorder.state.withLock { state in state.seen.findings.removeAll { !$0.violations.isEmpty } }
        } else {
            try expect(response, status: status, word)
        }
    }

    /// Sends a request that should be denied with `status`. It skips the check if an operation that may be absent is
    /// not reached.
    func denial(of operation: SuiteOperation, as caller: RawCaller, status: Int) async throws -> RawResponse {
        func send() async throws -> RawResponse {
            try await raw(operation.method, operation.path(), operation.invalidBody, as: caller)
        }
        guard operation.mayBeAbsent else { return try await send() }
        recorder.state.withLock { $0.seen.routeMayBeAbsent = true }
        defer { recorder.state.withLock { $0.seen.routeMayBeAbsent = false } }
        let probes = AbsenceProbes(test: self, operation: operation, caller: caller)
        do {
            let response = try await send()
            guard await probes.showsAbsence(response, expected: status) else { return response }
        } catch {
            // A request that the guard has withheld leaves no such finding.
            let isUnanswered = recorder.state.withLock { $0.seen.findings.contains { $0.fault != nil } }
            guard isUnanswered, await probes.isDropped() else { throw error }
        }
        recorder.state.withLock { state in
            state.seen.findings = []
            state.routes.unreached.insert(operation.id)
        }
        throw skipped(because: SkipReason.missingRoute)
    }
}
