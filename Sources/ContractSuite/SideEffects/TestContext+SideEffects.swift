import ContractReport

extension TestContext {
    /// Fails the current check. The changes are one finding, but a baseline that accepts one hides no other.
    func report(_ changes: [AccountView.Change], by request: Recorder.Recorded?) {
        let doubt = hasLaggingCounter ? "(counters lag here, so perhaps from an earlier request) " : ""
        let found = "\(doubt)that " + changes.map(\.description).joined(separator: "; ")
        for change in changes {
            note(
                Mismatch(
                    expected: "no side effect (\(change.item), \(change.aspect))", found: found,
                    about: .value("the account"), source: request))
        }
    }

    /// Runs the check of a prompt that must be refused, and then checks that it has cost and created nothing. The second
    /// check has no prompt of its own, since that could reach a model. Observed: observed 11 (E7).
    func checkRefusedPrompt(
        _ title: String, _ operationID: String, in account: Int64, _ body: () async throws -> Void
    ) async throws(Stop) {
        let rows = operationID == "scheduleFromPrompt" ? ["projects"] : []
        let parts = AccountView.aiCounters(of: account) + rows.map(AccountView.Part.list)
        var before = await AccountView(parts, of: account, self)
        try await check(title, operationID, body)
        try await check("a refusal costs nothing (\(title))", operationID) {
            // A counter can show an earlier prompt late, so its change counts only if the refusal repeats it twice.
            for repeats in 0...2 {
                let request = recorder.last
                guard request?.exchange.status ?? 0 >= 400 else { throw skipped(because: SkipReason.notRefused) }
                let after = await AccountView(parts, of: account, self)
                if before.isEmpty || after.isEmpty { throw skipped(because: SkipReason.unreadableAccount) }
                let changes = try await after.changes(since: before)
                if changes.isEmpty || changes.contains(where: { $0.aspect == "new" }) || repeats == 2 {
                    return report(changes, by: request)
                }
                try await Task.sleep(for: hasLaggingCounter ? Counter.lag : .milliseconds(500))
                before = await AccountView(parts, of: account, self)
                try? await body()
            }
        }
    }
}
