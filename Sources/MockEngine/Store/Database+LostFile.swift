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
            connection,
            { $0.flatMap { Unmanaged<Database>.fromOpaque($0).takeUnretainedValue().lostFile } == nil ? 0 : 1 },
            Unmanaged.passUnretained(self).toOpaque())
    }

    /// Nil while the files are in place.
    var lostFileError: DatabaseError? {
        lostFile.map { path in
            DatabaseError(
                code: sqlite3_refused_commit,
                message: "\(path) was deleted, moved or replaced while the server was running, so no write can be "
                    + "stored; save the data with GET /__admin/state, and then restart the server")
        }
    }

    private var lostFile: String? {
        guard let path = sqlite3_db_filename(connection, "main").map({ String(cString: $0) }), !path.isEmpty else {
            return nil
        }
        var hasMoved: CInt = 0
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_HAS_MOVED, &hasMoved)
        if hasMoved != 0 { return path }
        let log = "\(path)-wal"
        return hasLog && access(log, F_OK) != 0 && errno == ENOENT ? log : nil
    }
}

extension DatabaseError {
    package var isLostFile: Bool { code == sqlite3_refused_commit }
}
