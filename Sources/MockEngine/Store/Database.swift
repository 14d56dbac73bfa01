import CScheduler0SQLite

/// One connection to SQLite. Its query methods are in `Database+Statements.swift`.
///
/// It is not `Sendable`, because a connection serves one world at a time.
package final class Database {
    package enum Access { case readOnly, readWrite }

    private static let library = sqlite3_do_not_count_memory()

    let connection: OpaquePointer
    /// The in-memory file, or nil for a database on disk.
    let memory: MemoryFile?
    private var statements: [String: OpaquePointer] = [:]
    /// Whether the file has a write-ahead log, which some file systems do not support.
    var hasLog = false
    var log = Log()
    /// This is nil unless the file is tied to a worlds file.
    var stamp: Stamp?

    /// Opens the file at `path`. With write access, a missing file is created.
    package convenience init(path: String, _ access: Access = .readWrite) throws {
        try self.init(path, access, pages: nil)
    }

    /// Opens a database in memory that begins as a copy of `pages`.
    convenience init(_ pages: Pages) throws {
        try self.init("memory", .readWrite, pages: pages)
        try script("PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF")
    }

    private init(_ path: String, _ access: Access, pages: Pages?) throws {
        _ = Self.library
        let mode = access == .readOnly ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE
        let fileSystem = pages == nil ? nil : MemoryFile.system
        var handle: OpaquePointer?
        let code = sqlite3_open_v2(path, &handle, mode | SQLITE_OPEN_NOMUTEX, fileSystem)
        guard code == SQLITE_OK, let handle else {
            let message = String(cString: handle == nil ? sqlite3_errstr(code) : sqlite3_errmsg(handle))
            sqlite3_close_v2(handle)
            throw DatabaseError(code: code, message: message)
        }
        connection = handle
        memory = pages == nil ? nil : .of(connection: handle)
        if let pages { memory?.pages = pages }
        sqlite3_extended_result_codes(connection, 1)
        sqlite3_busy_timeout(connection, 5_000)
        // All databases use the same page size, so that any of them can be copied over any other.
        try script("PRAGMA foreign_keys = ON; PRAGMA page_size = \(Pages.size); PRAGMA temp_store = MEMORY")
    }

    deinit {
        for statement in statements.values { sqlite3_finalize(statement) }
        if hasLog, lostFileError != nil { sqlite3_do_not_checkpoint_on_close(connection) }
        sqlite3_close_v2(connection)
    }

    /// Returns a cached prepared statement. There are few distinct ones, and preparing costs more than running.
    func statement(_ sql: String) throws -> OpaquePointer {
        if let kept = statements[sql] {
            guard sqlite3_stmt_busy(kept) == 0 else {
                throw DatabaseError(code: SQLITE_MISUSE, message: "a statement is run while it runs", sql: sql)
            }
            return kept
        }
        var statement: OpaquePointer?
        let code = sqlite3_prepare_v3(connection, sql, -1, UInt32(SQLITE_PREPARE_PERSISTENT), &statement, nil)
        guard code == SQLITE_OK, let statement else { throw failure(code, sql) }
        statements[sql] = statement
        return statement
    }

    /// Runs one or more statements without caching them, and discards their results.
    package func script(_ sql: String) throws {
        let code = sqlite3_exec(connection, sql, nil, nil, nil)
        guard code == SQLITE_OK else { throw failure(code, sql) }
    }

    /// Replaces the contents of `target` with a copy of this database. The target keeps its stamp, and the
    /// number that ties it to its log.
    package func copy(to target: Database) throws { try stamped(like: target).copyPages(to: target) }

    private func copyPages(to target: Database) throws {
        guard let backup = sqlite3_backup_init(target.connection, "main", connection, "main") else {
            throw target.failure(sqlite3_extended_errcode(target.connection), nil)
        }
        // A locked database makes only the step fail.
        let (step, finish) = (sqlite3_backup_step(backup, -1), sqlite3_backup_finish(backup))
        let code = step == SQLITE_DONE ? finish : step
        if code == SQLITE_FULL { target.emptyLog() }
        guard code == SQLITE_OK else { throw DatabaseError(code: code, message: String(cString: sqlite3_errstr(code))) }
        target.memory?.pages.forgetLog()
        // SQLite calls no hook for a copy.
        target.didCommit(0)
    }

    /// Sets how long a statement waits while another process has locked the file.
    package func wait(milliseconds: CInt) { sqlite3_busy_timeout(connection, milliseconds) }

    /// How many rows were written since the connection was opened.
    package var totalChanges: Int64 { sqlite3_total_changes64(connection) }

    package var isInMemory: Bool { memory != nil }

    var isInsideTransaction: Bool { sqlite3_get_autocommit(connection) == 0 }

    /// Builds an error with SQLite's message for the last call.
    package func failure(_ code: CInt, _ sql: String?) -> DatabaseError {
        if code == sqlite3_refused_commit, let lostFileError { return lostFileError }
        return DatabaseError(code: code, message: String(cString: sqlite3_errmsg(connection)), sql: sql)
    }
}

package struct DatabaseError: Error, CustomStringConvertible {
    /// SQLite's extended result code.
    package let code: CInt
    package let message: String
    package var sql: String?

    /// Whether another connection has locked the file.
    package var isBusy: Bool { code & 0xff == SQLITE_BUSY }

    /// What is wrong with the file or its disk, in the user's words. It is nil if the error is the mock's own.
    package var storageProblem: String? {
        if isLostFile { return message }
        switch code & 0xff {
        case SQLITE_BUSY: return "the database is locked by another program"
        case SQLITE_FULL: return "the database's disk is full"
        case SQLITE_IOERR: return "the database's disk is full or has failed"
        default: return nil
        }
    }

    package enum Cause { case missingReference, notUnique, other }

    /// The kind of constraint that was violated, or `.other` for any other error.
    package var cause: Cause {
        switch (code & 0xff, code >> 8) {
        case (SQLITE_CONSTRAINT, 3): .missingReference
        // These are SQLITE_CONSTRAINT_PRIMARYKEY, SQLITE_CONSTRAINT_UNIQUE and SQLITE_CONSTRAINT_ROWID.
        case (SQLITE_CONSTRAINT, 6), (SQLITE_CONSTRAINT, 8), (SQLITE_CONSTRAINT, 10): .notUnique
        default: .other
        }
    }

    package var description: String {
        isLostFile ? message : "SQLite error \(code): \(message)" + (sql.map { " - while executing `\($0)`" } ?? "")
    }
}
