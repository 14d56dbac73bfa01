import Sockets

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Stops a second server from opening the same database: each would run every job and miss the other's writes.
///
/// The lock is on a separate file, which remains after the server exits. Locking the database itself would interfere
/// with SQLite's own locks, and `sqlite3` should be able to read it while the server runs.
final class DataFileLock: Sendable {
    private let descriptor: CInt

    init(_ path: String) throws(StartError) {
        descriptor = open("\(path)-lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o644)
        guard descriptor >= 0 else {
            throw StartError("cannot open the database \(path): \(NetworkErrorWords.words(errno: errno))")
        }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
            close(descriptor)
            throw StartError("cannot open the database \(path): another server uses it")
        }
    }

    deinit { close(descriptor) }
}
