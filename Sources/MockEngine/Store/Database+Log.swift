import CScheduler0SQLite

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The write-ahead log of a data file: long where that makes writes fast, short where it would fill the disk.
extension Database {
    /// In pages. A busy world touches some thousand an instant.
    private static let longestLog = 16_000

    /// From now on writes go to the log, which is copied to the file when it is long; on a disk that has no room for a
    /// long one and its copy, after each commit.
    func useLog() throws {
        try script("PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL")
        sqlite3_wal_hook(
            connection,
            { _, connection, _, pages in
                if Database.isShortOfRoom(connection) {
                    Database.emptyLog(connection)
                } else if pages >= Database.longestLog {
                    sqlite3_wal_checkpoint(connection, "main")
                }
                // The commit stands, whatever has become of the copy.
                return SQLITE_OK
            }, nil)
    }

    /// Gives the room of the log back to the disk, also that which a write took that has failed.
    func emptyLog() { Self.emptyLog(connection) }

    private static func emptyLog(_ connection: OpaquePointer?) {
        var (pages, copied): (CInt, CInt) = (0, 0)
        // To truncate at once would be to wait for whoever still reads the log.
        let code = sqlite3_wal_checkpoint_v2(connection, "main", SQLITE_CHECKPOINT_PASSIVE, &pages, &copied)
        guard code == SQLITE_OK, copied == pages else { return }
        sqlite3_wal_checkpoint_v2(connection, "main", SQLITE_CHECKPOINT_TRUNCATE, nil, nil)
    }

    private static func isShortOfRoom(_ connection: OpaquePointer?) -> Bool {
        var disk = statvfs()
        // Some file systems tell no size.
        guard statvfs(sqlite3_db_filename(connection, "main"), &disk) == 0, disk.f_blocks > 0 else { return false }
        return Double(disk.f_bavail) * Double(disk.f_frsize) < Double(2 * longestLog * Pages.size)
    }
}
