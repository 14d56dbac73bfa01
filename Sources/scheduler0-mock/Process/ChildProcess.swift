#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Runs another program that shares this one's terminal and standard streams, and receives its signals.
struct ChildProcess {
    #if canImport(Glibc)
        typealias FileActions = posix_spawn_file_actions_t
    #else
        typealias FileActions = posix_spawn_file_actions_t?
    #endif

    let processID: pid_t

    /// The descriptors that were free before the server started. It takes the lowest ones for its listeners.
    private static let ownDescriptors = (3..<1_024 as Range<Int32>).filter { fcntl($0, F_GETFD) < 0 }

    /// Call this before the server starts. A request to stop then waits for the child.
    static func prepareSignals() {
        _ = ownDescriptors
        // If SIGCHLD is ignored, the child's exit status is discarded.
        signal(SIGCHLD, SIG_DFL)
        StopRequest.postpone(includingQuit: true)
    }

    /// Starts `command`, which is looked up in `PATH`. A script without a shebang runs with `sh`, as under `env`.
    ///
    /// - Parameter actions: Redirects the standard streams. The child then leads a process group of its own.
    init(command: [String], environment: [String: String], ownGroupWith actions: UnsafePointer<FileActions>? = nil)
        throws(CommandFailure)
    {
        #if canImport(Glibc)
            var attributes = posix_spawnattr_t()
        #else
            var attributes: posix_spawnattr_t?
        #endif
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var none = signalSet([])
        var reset = signalSet(StopRequest.signals + [SIGPIPE])
        posix_spawnattr_setsigmask(&attributes, &none)
        posix_spawnattr_setsigdefault(&attributes, &reset)
        let group = actions == nil ? 0 : POSIX_SPAWN_SETPGROUP
        posix_spawnattr_setflags(&attributes, Int16(group | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))

        var variables = environment.map { strdup("\($0.key)=\($0.value)") } + [nil]
        defer { for text in variables { free(text) } }
        // A process that outlives the command must not keep the server's port open.
        for descriptor in Self.ownDescriptors { _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC) }
        var processID: pid_t = 0
        func spawn(_ command: [String]) -> Int32 {
            var arguments = command.map { strdup($0) } + [nil]
            defer { for text in arguments { free(text) } }
            return posix_spawnp(&processID, command[0], actions, &attributes, &arguments, &variables)
        }
        var error = spawn(command)
        let file = error == 0 ? nil : ProgramFile(command[0])
        if error == ENOEXEC, let file, file.isText {
            error = spawn(["/bin/sh", "--", file.path] + command.dropFirst())
        }
        guard error == 0 else {
            let cause = file?.cause(of: error) ?? String(cString: strerror(error))
            throw .cannotStart("cannot run \(command[0]): \(cause)")
        }
        self.processID = processID
    }

    /// Waits for the child's end and passes signals on meanwhile. Returns its exit code.
    func wait() -> Int32 {
        StopRequest.handle(includingQuit: true) { request in
            let group = getpgid(processID)
            if !request.hasReachedGroup {
                kill(processID, request.signal)
            } else if group != getpgrp() {
                // The terminal does not reach a command that has left our process group, as `timeout` does.
                kill(group == processID ? -group : processID, request.signal)
            }
        }
        var status: Int32 = 0
        while waitpid(processID, &status, 0) < 0, errno == EINTR {}
        StopRequest.postpone(includingQuit: true)
        // A signal to the whole group can end the child before this program has handled it.
        if status != 0 { StopRequest.catchUp() }
        return Self.exitCode(status)
    }

    /// Converts a status of `waitpid`. The code is 128+n when signal n ended the process.
    static func exitCode(_ status: Int32) -> Int32 {
        let signal = status & 0x7f
        return signal == 0 ? (status >> 8) & 0xff : 128 + signal
    }
}
