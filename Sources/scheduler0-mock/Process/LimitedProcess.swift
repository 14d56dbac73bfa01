#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// A command in a process group of its own, so that nothing it starts outlives its time limit or its end.
///
/// `ChildProcess.prepareSignals()` must have been called.
enum LimitedProcess {
    /// Returns the exit code, or nil when the time ran out. Throws 128+n when this program receives signal n.
    ///
    /// - Parameter output: The file for standard output and error; nil shares those of this program.
    static func run(
        _ command: [String], environment: [String: String], output: String?, limit: Duration?
    ) throws(CommandFailure) -> Int32? {
        let process = try start(command, environment, output)
        var status: Int32 = 0
        defer {
            kill(-process, SIGKILL)
            waitpid(process, nil, 0)
        }
        let began = ContinuousClock.now
        while waitpid(process, &status, WNOHANG) == 0 {
            if let request = StopRequest.latest { throw .exit(128 + request.signal) }
            if let limit, ContinuousClock.now - began > limit { return nil }
            usleep(1_000)
        }
        return ChildProcess.exitCode(status)
    }

    private static func start(
        _ command: [String], _ environment: [String: String], _ output: String?
    ) throws(CommandFailure) -> pid_t {
        #if canImport(Glibc)
            var actions = posix_spawn_file_actions_t()
        #else
            var actions: posix_spawn_file_actions_t?
        #endif
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0)
        if let output {
            posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, output, O_WRONLY | O_CREAT | O_TRUNC, 0o600)
            posix_spawn_file_actions_adddup2(&actions, STDOUT_FILENO, STDERR_FILENO)
        }
        return try ChildProcess(command: command, environment: environment, ownGroupWith: &actions).processID
    }
}
