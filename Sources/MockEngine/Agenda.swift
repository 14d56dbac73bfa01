import CivilTime

/// Issues the sequence numbers that order events due at the same instant. It also caches the earliest event of each
/// kind, so that the store is queried only after an event of that kind has moved.
package struct Agenda {
    private struct Entry {
        let kind: DueEvent.Kind
        /// The earliest event of this kind. It is `.some(nil)` if there is none, and `.none` if it is not cached.
        var first: DueEvent??
    }

    private var entries = [Entry(kind: .timer)]
    package private(set) var lastSequence: Int64 = 0

    mutating func add(_ kind: DueEvent.Kind) { entries.append(Entry(kind: kind)) }

    /// Clears the cache and continues from the highest sequence number in the store.
    package mutating func reload(_ db: Database) throws {
        forgetAll()
        lastSequence = try db.count(
            """
            SELECT MAX((SELECT COALESCE(MAX(sequence), 0) FROM schedules),
                (SELECT COALESCE(MAX(sequence), 0) FROM timers))
            """)
    }

    /// Returns the sequence number for a newly planned event.
    package mutating func next() -> Int64 {
        lastSequence += 1
        return lastSequence
    }

    /// Clears the cache for one kind. Call it after an event of that kind was moved or removed.
    mutating func forget(_ kind: DueEvent.Kind) {
        for index in entries.indices where entries[index].kind == kind { entries[index].first = .none }
    }

    package mutating func forgetAll() { for index in entries.indices { entries[index].first = .none } }

    /// Returns to an earlier sequence number after a transaction was rolled back.
    mutating func goBack(to sequence: Int64) {
        lastSequence = sequence
        forgetAll()
    }

    /// Updates the cache for a new event. If an existing event has moved, call `forget` instead.
    mutating func add(_ due: DueEvent, _ kind: DueEvent.Kind) {
        guard let index = entries.firstIndex(where: { $0.kind == kind }), let first = entries[index].first else {
            return
        }
        if first.map({ due < $0 }) ?? true { entries[index].first = .some(due) }
    }

    /// The earliest event of any kind. It is `.some(nil)` if there is none, and `.none` if it is not cached.
    var firstKnown: DueEvent?? { entries.allSatisfy { $0.first != .none } ? .some(earliest { _, _ in true }) : .none }

    /// Returns the earliest event of any kind, and fills the cache from the store.
    package mutating func first(_ db: Database) throws -> DueEvent? {
        for index in entries.indices where entries[index].first == .none {
            entries[index].first = .some(try DueEvent.first(entries[index].kind, db))
        }
        return earliest { _, _ in true }
    }

    /// Returns the earliest run of a job, ignoring timers.
    package mutating func firstRun(_ db: Database) throws -> DueEvent? {
        _ = try first(db)
        return earliest { kind, _ in kind != .timer }
    }

    /// The sequence number of the first event of another kind at the same instant, where a batch of runs must end. It
    /// reads only the cache, so call it right after `first`.
    func boundary(of due: DueEvent, _ kind: DueEvent.Kind) -> Int64 {
        earliest { $0 != kind && $1.at == due.at }?.sequence ?? .max
    }

    private func earliest(where counts: (DueEvent.Kind, DueEvent) -> Bool) -> DueEvent? {
        var earliest: DueEvent?
        for entry in entries {
            if case let due?? = entry.first, counts(entry.kind, due) { earliest = min(earliest ?? due, due) }
        }
        return earliest
    }
}
