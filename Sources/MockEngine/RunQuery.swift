package import CivilTime

/// Reads runs together with the columns that a `JobSource` needs from its own tables.
package struct RunQuery: Sendable {
    private let selection: String

    /// Read the `columns` with `Row.job`. `joins` may refer to `job_id`.
    package init(source: Int64, columns: String, joins: String) {
        selection = "SELECT \(RunColumn.list), \(columns) FROM schedules \(joins) WHERE schedules.source = \(source)"
    }

    package func due<Job>(
        at instant: Instant, before sequence: Int64, limit: Int, _ db: Database, _ decode: (Row) -> Run<Job>
    ) throws -> [Run<Job>] {
        try db.all(
            "\(selection) AND due_at = ? AND sequence < ? AND in_flight = 0 ORDER BY due_at, sequence LIMIT ?",
            [instant, sequence, limit], decode)
    }

    package func find<Job>(_ job: Int64, _ db: Database, _ decode: (Row) -> Run<Job>) throws -> Run<Job>? {
        try db.first("\(selection) AND job_id = ?", [job], decode)
    }

    package func planned<Job>(until limit: Instant, _ db: Database, _ decode: (Row) -> Run<Job>) throws -> [Run<Job>] {
        try db.all("\(selection) AND due_at <= ? ORDER BY due_at, sequence", [limit], decode)
    }
}

extension Row {
    /// The job's own columns in a row of a `RunQuery`.
    package func job<Column>(_ columns: Column.Type) -> NamedRow<Column> { named(columns, after: RunColumn.count) }
}
