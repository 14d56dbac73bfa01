import CScheduler0SQLite

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Notices that a database has been deleted, moved or replaced. SQLite would go on writing to the file that it has
/// open, which no later start can find.
extension Database {
    /// From now on, a commit fails if the file or its write-ahead log is gone.
    func refuseCommitsToLostFile() {
        sqlite3_commit_hook(
            connection, { Database.lostFile(of: OpaquePointer($0)) == nil ? 0 : 1 }, UnsafeMutableRawPointer(connection)
        )
    }

    /// Nil while the files are in place. Read it only on a database that has a write-ahead log.
    var lostFileError: DatabaseError? {
        Self.lostFile(of: connection).map { path in
            DatabaseError(
                code: sqlite3_refused_commit,
                message: "\(path) was deleted, moved or replaced while the server was running, so no write can be "
                    + "stored; save the data with GET /__admin/state, and then restart the server")
        }
    }

    private static func lostFile(of connection: OpaquePointer?) -> String? {
        guard let path = sqlite3_db_filename(connection, "main").map({ String(cString: $0) }), !path.isEmpty else {
            return nil
        }
        var hasMoved: CInt = 0
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_HAS_MOVED, &hasMoved)
        if hasMoved != 0 { return path }
        let log = "\(path)-wal"
        return access(log, F_OK) != 0 && errno == ENOENT ? log : nil
    }
}

extension DatabaseError {
    package var isLostFile: Bool { code == sqlite3_refused_commit }
}
