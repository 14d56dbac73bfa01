import Sockets

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Stops a second server from opening the same database: each would run every job and miss the other's writes.
///
/// The lock is on the database itself, and so holds under any of its names. It covers one byte that SQLite never locks,
/// so that `sqlite3` can read the database while the server runs.
final class DataFileLock: Sendable {
    /// `F_OFD_SETLK`, which Swift does not import. Such a lock outlasts SQLite's unlocking and closing of the file.
    #if canImport(Glibc)
        private static let setOpenFileLock: CInt = 37
    #else
        private static let setOpenFileLock: CInt = 90
    #endif

    private let descriptor: CInt

    init(_ path: String) throws(StartError) {
        // SQLite would open another file than this one, or none.
        if path == ":memory:" || path.hasPrefix("file:") {
            throw StartError(
                "the database \(path) is not a path; give a file, or no database to keep the data in memory")
        }
        // Only its owner may read the database, because it holds secrets.
        descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            throw StartError("cannot open the database \(path): \(NetworkErrorWords.words(errno: errno))")
        }
        var byte = flock()
        (byte.l_type, byte.l_whence, byte.l_start, byte.l_len) = (Int16(F_WRLCK), Int16(SEEK_SET), 1 << 62, 1)
        // Any other error means that the file system has no such locks.
        if fcntl(descriptor, Self.setOpenFileLock, &byte) != 0, errno == EAGAIN || errno == EACCES {
            throw StartError("cannot open the database \(path): another server uses it")
        }
    }

    /// Whether the database has a second name. SQLite keeps a separate write-ahead log for each.
    var hasHardLink: Bool {
        var file = stat()
        return fstat(descriptor, &file) == 0 && file.st_nlink > 1
    }

    deinit { if descriptor >= 0 { close(descriptor) } }
}
