import CivilTime

/// Hands out the sequence numbers that order what falls due at the same instant, and remembers what is due first of
/// each kind, so that the store is asked only after something of that kind was moved.
package struct Agenda {
    private struct Entry {
        let kind: Due.Kind
        /// What is due first of this kind: nil inside when nothing is, nil when the store has to be asked.
        var first: Due??
    }

    private var entries = [Entry(kind: .timer)]
    package private(set) var lastSequence: Int64 = 0

    mutating func add(_ kind: Due.Kind) { entries.append(Entry(kind: kind)) }

    /// Counts on from what the store holds.
    package mutating func reload(_ db: Database) throws {
        forgetAll()
        lastSequence = try db.count(
            """
            SELECT MAX((SELECT COALESCE(MAX(sequence), 0) FROM schedules),
                (SELECT COALESCE(MAX(sequence), 0) FROM timers))
            """)
    }

    /// The place of something planned next.
    package mutating func next() -> Int64 {
        lastSequence += 1
        return lastSequence
    }

    /// Something of this kind that was planned before has moved or gone.
    mutating func forget(_ kind: Due.Kind) {
        for index in entries.indices where entries[index].kind == kind { entries[index].first = .none }
    }

    package mutating func forgetAll() { for index in entries.indices { entries[index].first = .none } }

    /// What was planned since that place was handed out has been undone.
    mutating func goBack(to sequence: Int64) {
        lastSequence = sequence
        forgetAll()
    }

    /// Something new was planned; what was there before stays where it was.
    mutating func add(_ due: Due, _ kind: Due.Kind) {
        guard let index = entries.firstIndex(where: { $0.kind == kind }), let first = entries[index].first else {
            return
        }
        if first.map({ due < $0 }) ?? true { entries[index].first = .some(due) }
    }

    /// What is due first of all, nil inside when nothing is; nil when the store has to be asked.
    var firstKnown: Due?? { entries.allSatisfy { $0.first != .none } ? .some(earliest { _, _ in true }) : .none }

    /// What is due first of all.
    package mutating func first(_ db: Database) throws -> Due? {
        for index in entries.indices where entries[index].first == .none {
            entries[index].first = .some(try Due.first(entries[index].kind, db))
        }
        return earliest { _, _ in true }
    }

    /// The first run of a job; housekeeping does not count.
    package mutating func firstRun(_ db: Database) throws -> Due? {
        _ = try first(db)
        return earliest { kind, _ in kind != .timer }
    }

    /// The place of the first thing of another kind due at the same instant, which parts what comes before it from what
    /// comes after. To be asked right after `first`.
    func boundary(of due: Due, _ kind: Due.Kind) -> Int64 {
        earliest { $0 != kind && $1.at == due.at }?.sequence ?? .max
    }

    private func earliest(where counts: (Due.Kind, Due) -> Bool) -> Due? {
        var earliest: Due?
        for entry in entries {
            if case let due?? = entry.first, counts(entry.kind, due) { earliest = min(earliest ?? due, due) }
        }
        return earliest
    }
}
