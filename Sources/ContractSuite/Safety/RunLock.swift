#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// An empty file that a run keeps locked while it lasts.
///
/// On the server, the rows of a run that was killed look like those of one that is under way. A later run on the same
/// machine tells them apart by this file. The file stays only if rows have stayed.
struct RunLock {
    private let path: String
    private let descriptor: Int32

    init(mark: String) {
        path = Self.path(of: mark)
        descriptor = open(path, O_RDONLY | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0o600)
        // The lock is shared, because runs against different servers can have the same mark.
        if descriptor >= 0 { flock(descriptor, LOCK_SH | LOCK_NB) }
    }

    func release(hasLeftRows: Bool) {
        guard descriptor >= 0 else { return }
        if !hasLeftRows { unlink(path) }
        close(descriptor)
    }

    /// Whether the run with this mark is under way, or nil if this machine does not know the run.
    static func isHeld(mark: String) -> Bool? {
        let descriptor = open(path(of: mark), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        return flock(descriptor, LOCK_EX | LOCK_NB) != 0
    }

    private static func path(of mark: String) -> String {
        "\(FileManager.default.temporaryDirectory.path)/scheduler0-mock-run-\(mark)"
    }
}
