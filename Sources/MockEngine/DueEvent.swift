package import CivilTime

/// A planned event. Its sequence number orders it among the events of the same instant.
package struct DueEvent: Hashable, Comparable {
    enum Kind: Hashable {
        case runs(source: Int64)
        case timer
    }

    enum Subject: Hashable {
        /// Runs of one API begin or end. Those of one instant form a batch, up to the next event of another kind.
        case runs(source: Int64)
        case timer(name: String, subject: Int64)
    }

    package let at: Instant
    package let sequence: Int64
    let subject: Subject

    /// Documented: product decisions, Time (order by instant, then sequence).
    package static func < (left: DueEvent, right: DueEvent) -> Bool {
        (left.at, left.sequence) < (right.at, right.sequence)
    }

    static func first(_ kind: Kind, _ db: Database) throws -> DueEvent? {
        switch kind {
        case .runs(let source):
            try db.first(
                """
                SELECT due_at, sequence FROM schedules WHERE source = ? AND due_at IS NOT NULL AND in_flight = 0
                ORDER BY due_at, sequence LIMIT 1
                """, [source]
            ) { DueEvent(at: $0[0], sequence: $0[1], subject: .runs(source: source)) }
        case .timer:
            try db.first(TimerColumn.firstDue) { row in
                let row = row.named(TimerColumn.self)
                return DueEvent(
                    at: row[.dueAt], sequence: row[.sequence], subject: .timer(name: row[.name], subject: row[.subject])
                )
            }
        }
    }
}

private enum TimerColumn: Int, SelectedColumn {
    case dueAt, sequence, name, subject

    static let firstDue = "SELECT \(list) FROM timers ORDER BY due_at, sequence LIMIT 1"
}
