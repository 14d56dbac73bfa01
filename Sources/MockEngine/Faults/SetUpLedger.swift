import CivilTime
import WireJSON

/// Keeps each set-up until it takes effect, for the verdict of a test. It is not stored, and outlasts a reset.
package struct SetUpLedger: Sendable {
    package internal(set) var unused: [UnusedSetUp] = []

    /// A world that belongs to no test is never asked for its entries.
    private static let limit = 100
    /// The rows of tables are counted apart, because most are spare and must not crowd other set-up out.
    private static let promptLimit = 1_000

    package mutating func add(_ new: UnusedSetUp) {
        var new = new
        new.isOfEarlierTest = unused.contains { $0.isOfEarlierTest && $0.isMerelyRepeated(by: new) }
        unused.removeAll { $0.isMerelyRepeated(by: new) }
        replace(new.subject)
        let count = unused.count { ($0.occasion == .prompt) == (new.occasion == .prompt) }
        if count < (new.occasion == .prompt ? Self.promptLimit : Self.limit) { unused.append(new) }
    }

    /// Notes that the subject has been set up again.
    package mutating func replace(_ subject: UnusedSetUp.Subject) {
        for index in unused.indices where unused[index].subject == subject {
            unused[index].end = unused[index].end ?? .replaced
            unused[index].isSuperseded = true
        }
    }

    package mutating func remove(_ subject: UnusedSetUp.Subject) {
        changeCurrent { if $0.subject == subject { $0.end = .removed } }
    }

    package mutating func use(_ subject: UnusedSetUp.Subject) {
        unused.removeAll { $0.subject == subject && !$0.isSuperseded }
    }

    package mutating func take() -> [UnusedSetUp] { exchange(&unused, with: []).filter { !$0.isSpareRow } }

    /// Notes the end of a test in a shared world. What it has set up at these control paths need not take effect.
    package mutating func noteEndOfTest(excusing paths: [String]) {
        unused.removeAll { !$0.isOfEarlierTest && paths.contains($0.subject.controlPath) }
        for index in unused.indices { unused[index].isOfEarlierTest = true }
    }

    func awaits(_ occasion: UnusedSetUp.Occasion) -> Bool {
        unused.contains { $0.occasion == occasion && $0.end == nil }
    }

    mutating func noteMatch(of fault: String) {
        changeCurrent { if $0.subject == .fault(fault) { $0.skipped += 1 } }
    }

    mutating func noteApplication(of fault: String) {
        use(.fault(fault))
        changeCurrent { $0.otherFaults.add(fault) }
    }

    /// Notes that the world's state has been replaced, and now has these faults.
    mutating func noteReset(keeping faults: [ActiveFault]) {
        changeCurrent { entry in if !faults.contains(where: { .fault($0.name) == entry.subject }) { entry.end = .reset }
        }
        // A snapshot can bring any earlier set-up back.
        for index in unused.indices { unused[index].isSuperseded = false }
    }

    mutating func changeCurrent(_ change: (inout UnusedSetUp) -> Void) {
        for index in unused.indices where unused[index].end == nil { change(&unused[index]) }
    }
}

extension Engine {
    package var setUps: SetUpLedger {
        get { faults.ledger }
        set { faults.ledger = newValue }
    }

    /// Shows an event to the set-ups that wait for its kind. `text` is evaluated only if there is one.
    package func note(
        _ occasion: UnusedSetUp.Occasion, _ text: @autoclosure () -> String, _ properties: FaultSubject = [:]
    ) {
        guard setUps.awaits(occasion) else { return }
        let (text, now) = (text(), clock.now)
        faults.ledger.changeCurrent { if $0.occasion == occasion { $0.noteEvent(text, properties, at: now) } }
    }

    /// Shows a run or a webhook, as in `job 7 of executor 456`.
    func note(_ occasion: UnusedSetUp.Occasion, of properties: FaultSubject) {
        func name(_ condition: FaultCondition) -> String? {
            properties[condition]?.first.map { "\(condition.rawValue) \($0.stringValue ?? $0.text)" }
        }
        note(occasion, [.job, .executor].compactMap(name).joined(separator: " of "), properties)
    }
}
