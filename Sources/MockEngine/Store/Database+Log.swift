import CScheduler0SQLite

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Manages a file's write-ahead log. A long log makes writes fast, but it is kept short when the disk is nearly full.
extension Database {
    /// The number of pages that triggers a checkpoint. A busy world changes thousands of pages at one instant.
    private static let longestLog = 16_000

    /// Switches the write-ahead log on. It is checkpointed when it is long, or after every commit if the disk has no
    /// room for a long log and its copy.
    func useLog() throws {
        try script("PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL")
        hasLog = try count("SELECT journal_mode = 'wal' FROM pragma_journal_mode") == 1
        // Apple's SQLite would keep the log's files after the last connection has closed.
        var keepsFiles: CInt = 0
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_PERSIST_WAL, &keepsFiles)
        sqlite3_wal_hook(
            connection,
            { context, _, _, pages in
                if let context { Unmanaged<Database>.fromOpaque(context).takeUnretainedValue().didCommit(pages) }
                // The commit has succeeded even if a checkpoint fails.
                return SQLITE_OK
            }, Unmanaged.passUnretained(self).toOpaque())
        // The file gets a number that no earlier copy of it has.
        if hasLog, markLog() { restartLog() }
    }

    private func didCommit(_ loggedPages: CInt) {
        if Self.isShortOfRoom(connection) {
            emptyLog()
        } else if loggedPages >= Self.longestLog, !isMarkingLog {
            sqlite3_wal_checkpoint(connection, "main")
            markLog()
        }
    }

    /// Frees the log's disk space, including the space that a failed write took.
    func emptyLog() {
        var (pages, copied): (CInt, CInt) = (0, 0)
        // A passive checkpoint comes first, because a truncating one would wait for the log's readers.
        let code = sqlite3_wal_checkpoint_v2(connection, "main", SQLITE_CHECKPOINT_PASSIVE, &pages, &copied)
        guard code == SQLITE_OK, copied == pages else { return }
        sqlite3_wal_checkpoint_v2(connection, "main", SQLITE_CHECKPOINT_TRUNCATE, nil, nil)
    }

    /// Writes the log into the file, and begins a new one.
    func restartLog() {
        emptyLog()
        if hasLog { markLog() }
    }

    /// Writes the header into the log twice: with the number that the file has, and with the one that the next
    /// checkpoint gives it. See ``LeftoverLog``.
    @discardableResult
    private func markLog() -> Bool {
        isMarkingLog = true
        defer { isMarkingLog = false }
        do {
            for number in [try count("PRAGMA application_id"), try newStampNumber()] {
                try script("PRAGMA application_id = \(number)")
            }
            return true
        } catch {
            return false
        }
    }

    private static func isShortOfRoom(_ connection: OpaquePointer?) -> Bool {
        var disk = statvfs()
        // Some file systems report no size.
        guard statvfs(sqlite3_db_filename(connection, "main"), &disk) == 0, disk.f_blocks > 0 else { return false }
        return Double(disk.f_bavail) * Double(disk.f_frsize) < Double(2 * longestLog * Pages.size)
    }
}
