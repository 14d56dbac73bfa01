import CScheduler0SQLite

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Manages a file's write-ahead log. A long log makes writes fast, but it is kept short when the disk is nearly full.
extension Database {
    struct Log {
        /// This is nil while the file is at rest, and so complete without its log.
        var lastCommit: ContinuousClock.Instant?
        var didLeaveRest: @Sendable () -> Void = {}
        var isMarked = false
        var isBeingMarked = false
        /// The numbers that the file can have by this connection's writes. Any other shows that it was overwritten.
        var fileNumbers: Set<UInt32?> = []
        var isOverwritten = false
    }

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
        log.fileNumbers = [numberInFile]
        // The file gets a number that no earlier copy of it has.
        didCommit(0)
        emptyLog()
    }

    func didCommit(_ loggedPages: CInt) {
        guard hasLog, !log.isBeingMarked else { return }
        if exchange(&log.lastCommit, with: .now) == nil { log.didLeaveRest() }
        if loggedPages >= Self.longestLog { checkpoint() }
        if !log.isMarked { markLog() }
        if Self.isShortOfRoom(connection) { emptyLog() }
    }

    /// Writes the log into the file, as far as its readers allow, and returns whether that was all of it.
    @discardableResult
    private func checkpoint() -> Bool {
        var (pages, copied): (CInt, CInt) = (0, 0)
        guard hasLog, lostFileError == nil,
            sqlite3_wal_checkpoint_v2(connection, "main", SQLITE_CHECKPOINT_PASSIVE, &pages, &copied) == SQLITE_OK,
            copied == pages
        else { return false }
        (log.isMarked, log.fileNumbers) = (false, [numberInFile])
        return true
    }

    /// Makes the file complete without its log, and frees the log's disk space, including what a failed write took.
    func emptyLog() {
        // A passive checkpoint comes first, because a truncating one would wait for the log's readers.
        guard checkpoint(),
            sqlite3_wal_checkpoint_v2(connection, "main", SQLITE_CHECKPOINT_TRUNCATE, nil, nil) == SQLITE_OK
        else { return }
        log.lastCommit = nil
    }

    /// Empties the log unless it is in use. Returns false if this has to be called again.
    func rest() -> Bool {
        guard let last = log.lastCommit, lostFileError == nil else { return true }
        if last.duration(to: .now) >= .milliseconds(500) { emptyLog() }
        return log.lastCommit == nil
    }

    /// Writes the header into the log twice: with the number that the file has, and with the one that the next
    /// checkpoint gives it. See ``LeftoverLog``. If that fails, the next commit tries again.
    private func markLog() {
        log.isBeingMarked = true
        defer { log.isBeingMarked = false }
        guard let numbers = try? [count("PRAGMA application_id"), newStampNumber()] else { return }
        log.fileNumbers.formUnion(numbers.map { UInt32(truncatingIfNeeded: $0) })
        log.isMarked = (try? script(numbers.map { "PRAGMA application_id = \($0);" }.joined())) != nil
    }

    private static func isShortOfRoom(_ connection: OpaquePointer?) -> Bool {
        var disk = statvfs()
        // Some file systems report no size.
        guard statvfs(sqlite3_db_filename(connection, "main"), &disk) == 0, disk.f_blocks > 0 else { return false }
        return Double(disk.f_bavail) * Double(disk.f_frsize) < Double(2 * longestLog * Pages.size)
    }
}
