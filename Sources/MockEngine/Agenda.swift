import CivilTime

/// Hands out the sequence numbers that order what falls due at the same instant, and remembers what is due first of
/// each kind, so that the store is asked only after something of that kind was moved.
package struct Agenda {
    var kinds: [Due.Kind] = [.timer]
    package private(set) var lastSequence: Int64 = 0
    /// What is due first of a kind, nil inside when nothing is; kinds that are not here have to be asked for.
    private var known: [Due.Kind: Due?] = [:]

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
    mutating func forget(_ kind: Due.Kind) { known[kind] = nil }

    package mutating func forgetAll() { known = [:] }

    /// What was planned since that place was handed out has been undone.
    mutating func goBack(to sequence: Int64) {
        lastSequence = sequence
        forgetAll()
    }

    /// Something new was planned; what was there before stays where it was.
    mutating func add(_ due: Due, _ kind: Due.Kind) {
        guard let first = known[kind] else { return }
        if first.map({ due < $0 }) ?? true { known[kind] = .some(due) }
    }

    /// What is due first of all, nil inside when nothing is; nil when the store has to be asked.
    var firstKnown: Due?? {
        kinds.allSatisfy { known[$0] != nil } ? .some(known.values.compactMap(\.self).min()) : nil
    }

    /// What is due first of all.
    package mutating func first(_ db: Database) throws -> Due? {
        for kind in kinds where known[kind] == nil { known[kind] = .some(try Due.first(kind, db)) }
        return known.values.compactMap(\.self).min()
    }

    /// The first run of a job; housekeeping does not count.
    package mutating func firstRun(_ db: Database) throws -> Due? {
        _ = try first(db)
        return known.filter { $0.key != .timer }.values.compactMap(\.self).min()
    }

    /// The place of the first thing of another kind due at the same instant, which parts what comes before it from what
    /// comes after. To be asked right after `first`.
    func boundary(of due: Due, _ kind: Due.Kind) -> Int64 {
        known.filter { $0.key != kind }.values.compactMap(\.self).filter { $0.at == due.at }.map(\.sequence).min()
            ?? .max
    }
}
