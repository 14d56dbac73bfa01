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
}
