/// The stubs of prompts form a table. A test that looks up some of its rows need not use the others.
extension SetUpLedger {
    /// Notes that the stub with this pattern has answered a prompt.
    ///
    /// - Parameter hides: Whether it has thereby taken the prompt from the stub with the given pattern.
    package mutating func noteAnswer(to prompt: String, by pattern: String, hides: (String) -> Bool) {
        use(.prompt(pattern))
        changeCurrent { entry in
            guard let other = entry.promptPattern else { return }
            entry.isInUsedTable = true
            if hides(other) { entry.matchingEvents.add("\"\(prompt)\"") }
        }
    }

    /// Notes that no stub has answered a prompt.
    ///
    /// - Parameter matches: Whether the stub with the given pattern would have answered it.
    package mutating func noteUnanswered(_ prompt: String, matches: (String) -> Bool) {
        for index in unused.indices {
            guard let pattern = unused[index].promptPattern else { continue }
            if unused[index].end == nil {
                unused[index].otherEvents.add("\"\(prompt)\"")
            } else if matches(pattern) {
                unused[index].lateEvents.add("\"\(prompt)\"")
            }
        }
    }
}

extension UnusedSetUp {
    /// The pattern of a prompt's stub, or nil for any other set-up.
    package var promptPattern: String? { if case .prompt(let pattern) = subject { pattern } else { nil } }

    /// Whether it is a row of a table that was used or replaced, and no prompt has missed it.
    var isSpareRow: Bool {
        let wasMissed = [matchingEvents, otherEvents, lateEvents].contains { !$0.isEmpty }
        return promptPattern != nil && !wasMissed && (isInUsedTable || end == .replaced)
    }
}
