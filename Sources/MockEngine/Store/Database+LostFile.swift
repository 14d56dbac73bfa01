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
                    + "stored; \(log.isOverwritten ? "" : "save the data with GET /__admin/state, and then ")restart the server"
            )
        }
    }

    private var lostFile: String? {
        guard let path = sqlite3_db_filename(connection, "main").map({ String(cString: $0) }), !path.isEmpty else {
            return nil
        }
        var hasMoved: CInt = 0
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_HAS_MOVED, &hasMoved)
        if hasMoved != 0 { return path }
        guard hasLog else { return nil }
        // This lasts, because the cache may have pages of the other file by now.
        log.isOverwritten = log.isOverwritten || !log.fileNumbers.contains(numberInFile)
        if log.isOverwritten { return path }
        return access("\(path)-wal", F_OK) != 0 && errno == ENOENT ? "\(path)-wal" : nil
    }

    /// It is read through SQLite's descriptor, because closing another would release SQLite's locks.
    var numberInFile: UInt32? {
        var file: UnsafeMutablePointer<sqlite3_file>?
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_FILE_POINTER, &file)
        return LeftoverLog.number { offset in
            var word: UInt32 = 0
            let code = file?.pointee.pMethods?.pointee.xRead(file, &word, 4, Int64(offset))
            return code == SQLITE_OK ? UInt32(bigEndian: word) : nil
        }
    }
}

extension DatabaseError {
    package var isLostFile: Bool { code == sqlite3_refused_commit }
}
