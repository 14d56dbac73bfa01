import Dispatch

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Stops this program, as SIGTERM does, when another process has ended, however that ended.
///
/// That process need not be the direct parent: a wrapper script or a subshell may stand between the two, and may have
/// exited already. It is polled four times a second, because the signal that Linux can send at a parent's death comes
/// as soon as the thread that started this process ends.
enum ParentWatch {
    static func start(parent: pid_t) throws(CommandFailure) {
        let isDirect = getppid() == parent
        guard isDirect || isRunning(parent) else {
            throw .cannotStart("--parent: there is no process \(parent), or it has exited")
        }
        DispatchQueue.global(qos: .utility).async {
            while isDirect ? getppid() == parent : isRunning(parent) { usleep(250_000) }
            // The signal is repeated, because the first may arrive before its handler is installed.
            while true {
                kill(getpid(), SIGTERM)
                usleep(250_000)
            }
        }
    }

    private static func isRunning(_ process: pid_t) -> Bool {
        guard process > 0, kill(process, 0) == 0 || errno == EPERM else { return false }
        return !isZombie(process)
    }

    /// A process that has ended keeps its ID until its own parent waits for it. Without /proc this cannot be seen.
    private static func isZombie(_ process: pid_t) -> Bool {
        let file = open("/proc/\(process)/stat", O_RDONLY)
        guard file >= 0 else { return false }
        defer { close(file) }
        var line = [UInt8](repeating: 0, count: 128)
        // The line begins as in "42 (name) Z", and the name may contain any character.
        guard read(file, &line, line.count) > 0, let end = line.lastIndex(of: UInt8(ascii: ")")) else { return false }
        return line[end...].starts(with: ") Z".utf8)
    }
}
