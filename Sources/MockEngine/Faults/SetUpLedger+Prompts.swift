package import WireJSON

/// The stub of a prompt, as a row of its table.
package struct PromptRow: Sendable {
    /// What it means for a row that another row has answered a prompt.
    package enum Relation: Sendable {
        /// The prompt does not match it, or it is only the fallback of the other row.
        case unrelated
        /// The prompt matches it too.
        case hidden
        /// It was added as an exception to the other row, and the prompt does not match it.
        case missedException
    }

    package let stub: JSON
    /// The stubs that were in the table before a call added this one.
    package let olderStubs: [JSON]

    package init(_ stub: JSON, addedTo olderStubs: [JSON] = []) {
        self.stub = stub
        self.olderStubs = olderStubs
    }

    package var pattern: String { stub["prompt"]?.stringValue ?? "" }
    var refuses: Bool { stub["decision"]?.stringValue != nil }
}

/// A test that looks up some rows of a table need not use the others.
extension SetUpLedger {
    /// Notes which stubs the table has now, because a restore or a load can bring a row back.
    package mutating func noteTable(contains: (JSON) -> Bool) {
        for (index, entry) in unused.enumerated() where entry.end == .reset && !entry.isSuperseded {
            if let row = entry.promptRow, contains(row.stub) { unused[index].end = nil }
        }
    }

    /// Notes that a stub has answered a prompt.
    package mutating func noteAnswer(
        to prompt: String, by answering: PromptRow, relationOf: (PromptRow) -> PromptRow.Relation
    ) {
        // A later call has tried to replace the answering row, but has left it in front of the new one.
        let hidesReplacement =
            unused.contains { $0.isSuperseded && $0.promptRow?.stub == answering.stub }
            && !unused.contains { !$0.isSuperseded && $0.promptRow?.stub == answering.stub }
        if !hidesReplacement { use(.prompt(answering.pattern)) }
        for (index, entry) in unused.enumerated() {
            guard let row = entry.promptRow else { continue }
            if entry.end == nil { unused[index].isInUsedTable = true }
            switch (entry.end, relationOf(row)) {
            case (nil, .hidden): unused[index].matchingEvents.add("\"\(prompt)\"")
            case (nil, .missedException):
                unused[index].isMissedException = true
                unused[index].otherEvents.add("\"\(prompt)\"")
            // A test may replace a fixture's row, but a refusal that gives way to jobs is a lost edge case.
            case (.replaced, .hidden) where row.refuses && !answering.refuses:
                unused[index].lateEvents.add("\"\(prompt)\"")
            default: break
            }
        }
    }

    /// Notes that no stub has answered a prompt.
    ///
    /// - Parameter matches: Whether the stub with the given pattern would have answered it.
    package mutating func noteUnanswered(_ prompt: String, matches: (String) -> Bool) {
        for index in unused.indices {
            guard let pattern = unused[index].promptRow?.pattern else { continue }
            if unused[index].end == nil {
                unused[index].otherEvents.add("\"\(prompt)\"")
            } else if matches(pattern) {
                unused[index].lateEvents.add("\"\(prompt)\"")
            }
        }
    }
}

extension UnusedSetUp {
    /// Whether it is a row of a table that was used or replaced, and no prompt has missed it.
    var isSpareRow: Bool {
        let wasMissed = [matchingEvents, otherEvents, lateEvents].contains { !$0.isEmpty }
        return promptRow != nil && !wasMissed && (isInUsedTable || end == .replaced)
    }
}
