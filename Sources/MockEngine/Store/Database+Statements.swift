import CScheduler0SQLite

/// Runs SQL with cached statements. Arguments are bound by position.
extension Database {
    package func first<T>(_ sql: String, _ arguments: SQLArguments = [], _ decode: (Row) throws -> T) throws -> T? {
        try execute(sql, arguments) { statement in
            try step(statement) ? try decode(Row(statement)) : nil
        }
    }

    package func all<T>(_ sql: String, _ arguments: SQLArguments = [], _ decode: (Row) throws -> T) throws -> [T] {
        try execute(sql, arguments) { statement in
            var result: [T] = []
            while try step(statement) { result.append(try decode(Row(statement))) }
            return result
        }
    }

    /// Returns an iterator over a result that is too large for memory. The statement is shared, so the same query must
    /// not run again until the iterator has returned nil.
    package func rows(_ sql: String) throws -> () throws -> Row? {
        let statement = try statement(sql)
        return { try self.step(statement) ? Row(statement) : nil }
    }

    /// Returns the number that a query selects, or 0 if it selects no row or null.
    package func count(_ sql: String, _ arguments: SQLArguments = []) throws -> Int64 {
        try first(sql, arguments) { $0[0] as Int64? ?? 0 } ?? 0
    }

    /// Runs one statement and returns the number of rows it changed.
    @discardableResult
    package func run(_ sql: String, _ arguments: SQLArguments = []) throws -> Int {
        try execute(sql, arguments) { statement in while try step(statement) {} }
        return Int(sqlite3_changes(connection))
    }

    /// Runs one INSERT and returns the ID of the new row.
    package func insert(_ sql: String, _ arguments: SQLArguments) throws -> Int64 {
        try run(sql, arguments)
        return sqlite3_last_insert_rowid(connection)
    }

    /// Keeps a log table bounded by deleting its oldest rows at every thousandth ID.
    package func prune(_ table: String, newest id: Int64, keeping maximumCount: Int64, where condition: String = "1")
        throws
    {
        guard id > maximumCount, id.isMultiple(of: 1000) else { return }
        try run("DELETE FROM \(table) WHERE id <= ? AND \(condition)", [id - maximumCount])
    }

    /// Runs `body` in a transaction, or in a savepoint if one is open already. It rolls back if `body` throws.
    package func transaction<T>(_ body: () throws -> T) throws -> T {
        let isPart = isInsideTransaction
        try run(isPart ? "SAVEPOINT part" : "BEGIN IMMEDIATE")
        do {
            let result = try body()
            try run(isPart ? "RELEASE part" : "COMMIT")
            return result
        } catch {
            // Some errors have undone the transaction already.
            if isInsideTransaction { try run(isPart ? "ROLLBACK TO part" : "ROLLBACK") }
            if isInsideTransaction { try run("RELEASE part") }
            throw error
        }
    }

    /// Binds the arguments, passes the statement to `body`, and then resets it for its next use.
    private func execute<T>(
        _ sql: String, _ arguments: SQLArguments, _ body: (OpaquePointer) throws -> T
    ) throws -> T {
        let statement = try statement(sql)
        guard sqlite3_bind_parameter_count(statement) == CInt(arguments.count) else {
            throw DatabaseError(code: SQLITE_MISUSE, message: "wrong number of arguments", sql: sql)
        }
        defer {
            sqlite3_reset(statement)
            sqlite3_clear_bindings(statement)
        }
        let code = arguments.bind(to: statement)
        guard code == SQLITE_OK else { throw failure(code, sql) }
        return try body(statement)
    }

    /// Moves to the next row. Returns false when there are no more.
    private func step(_ statement: OpaquePointer) throws -> Bool {
        switch sqlite3_step(statement) {
        case SQLITE_ROW: return true
        case SQLITE_DONE: return false
        case let code:
            defer { if code == SQLITE_FULL { emptyLog() } }
            throw failure(code, sqlite3_sql(statement).map { String(cString: $0) })
        }
    }
}
