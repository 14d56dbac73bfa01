import CScheduler0SQLite

/// How everything in this module speaks to SQLite: cached statements, arguments bound and rows read by position.
extension Database {
    /// The first row of a query.
    package func first<T>(_ sql: String, _ arguments: SQLArguments = [], _ decode: (Row) throws -> T) throws -> T? {
        try execute(sql, arguments) { statement in
            try step(statement) ? try decode(Row(statement)) : nil
        }
    }

    /// All rows of a query.
    package func all<T>(_ sql: String, _ arguments: SQLArguments = [], _ decode: (Row) throws -> T) throws -> [T] {
        try execute(sql, arguments) { statement in
            var result: [T] = []
            while try step(statement) { result.append(try decode(Row(statement))) }
            return result
        }
    }

    /// The rows of a query one by one, for who cannot hold all of them; nil is the end. Nobody else may run the same query
    /// meanwhile.
    package func rows(_ sql: String) throws -> () throws -> Row? {
        let statement = try statement(sql)
        return { try self.step(statement) ? Row(statement) : nil }
    }

    /// The single number a query answers; 0 when it answers none.
    package func count(_ sql: String, _ arguments: SQLArguments = []) throws -> Int64 {
        try first(sql, arguments) { $0[0] as Int64? ?? 0 } ?? 0
    }

    /// Runs one statement; answers how many rows it changed.
    @discardableResult
    package func run(_ sql: String, _ arguments: SQLArguments = []) throws -> Int {
        try execute(sql, arguments) { statement in while try step(statement) {} }
        return Int(sqlite3_changes(connection))
    }

    /// Runs one INSERT; answers the id of the new row.
    package func insert(_ sql: String, _ arguments: SQLArguments) throws -> Int64 {
        try run(sql, arguments)
        return sqlite3_last_insert_rowid(connection)
    }

    /// Logs are windows, not archives: lets the oldest rows go, a thousand at a time.
    package func prune(_ table: String, newest id: Int64, keeping most: Int64, where condition: String = "1") throws {
        guard id > most, id.isMultiple(of: 1000) else { return }
        try run("DELETE FROM \(table) WHERE id <= ? AND \(condition)", [id - most])
    }

    /// One transaction, or a part of the one under way: kept when `body` returns, undone when it throws.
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

    /// Runs `body`, in which a statement that would change the database throws instead.
    package func refusingWrites(_ body: () throws -> Void) rethrows {
        refusesWrites = true
        defer { refusesWrites = false }
        try body()
    }

    /// Binds the arguments, lets `body` step, and leaves the statement ready for the next use.
    private func execute<T>(
        _ sql: String, _ arguments: SQLArguments, _ body: (OpaquePointer) throws -> T
    ) throws -> T {
        let statement = try statement(sql)
        if refusesWrites, sqlite3_stmt_readonly(statement) == 0 {
            throw DatabaseError(code: SQLITE_READONLY, message: "writes are refused", sql: sql)
        }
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

    /// Whether the statement stands on a row now; false when it is through.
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
