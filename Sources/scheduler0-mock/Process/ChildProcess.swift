#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Runs another program that shares this one's terminal and standard streams, and receives its signals.
struct ChildProcess {
    /// Signals that are passed on to the child.
    private static let forwarded = [SIGINT, SIGTERM, SIGHUP, SIGQUIT]

    #if canImport(Glibc)
        typealias FileActions = posix_spawn_file_actions_t
    #else
        typealias FileActions = posix_spawn_file_actions_t?
    #endif

    let processID: pid_t

    /// Call this on the main thread before any other thread exists. It blocks the signals, so that only ``wait()``
    /// receives them; threads that start later inherit the mask.
    static func prepareSignals() {
        // An ignored SIGCHLD is never delivered, and the child's exit status is discarded. macOS also drops a signal
        // whose default action is to ignore it, so this needs a handler. It never runs: the signal is blocked.
        signal(SIGCHLD) { _ in }
        var signals = signalSet(forwarded + [SIGCHLD])
        sigprocmask(SIG_BLOCK, &signals, nil)
    }

    /// Starts `command`, which is looked up in `PATH`.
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
        var none = Self.signalSet([])
        var reset = Self.signalSet(Self.forwarded + [SIGCHLD, SIGPIPE])
        posix_spawnattr_setsigmask(&attributes, &none)
        posix_spawnattr_setsigdefault(&attributes, &reset)
        let group = actions == nil ? 0 : POSIX_SPAWN_SETPGROUP
        posix_spawnattr_setflags(&attributes, Int16(group | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF))

        var arguments = command.map { strdup($0) } + [nil]
        var variables = environment.map { strdup("\($0.key)=\($0.value)") } + [nil]
        defer { for text in arguments + variables { free(text) } }
        var processID: pid_t = 0
        let error = posix_spawnp(&processID, command[0], actions, &attributes, &arguments, &variables)
        guard error == 0 else {
            throw .cannotStart("cannot run \(command[0]): \(String(cString: strerror(error)))")
        }
        self.processID = processID
    }

    /// Waits for the child's end and passes signals on meanwhile. Returns its exit code, 128+n when signal n ended it.
    func wait(onSignal: () -> Void = {}) -> Int32 {
        var signals = Self.signalSet(Self.forwarded + [SIGCHLD])
        while true {
            let (signal, isTyped) = Self.next(&signals)
            if Self.forwarded.contains(signal) {
                onSignal()
                // A signal from the terminal, such as Ctrl-C, has reached the child already.
                if !isTyped { kill(processID, signal) }
            } else if let code = exitCode() {
                return code
            }
        }
    }

    /// Waits for a signal, and returns it with whether it came from the terminal.
    private static func next(_ signals: inout sigset_t) -> (signal: Int32, isTyped: Bool) {
        #if canImport(Glibc)
            var details = siginfo_t()
            let signal = sigwaitinfo(&signals, &details)
            return (signal, details.si_code == Int32(SI_KERNEL))
        #else
            // macOS does not tell where a signal comes from.
            var signal: Int32 = 0
            sigwait(&signals, &signal)
            return (signal, (signal == SIGINT || signal == SIGQUIT) && isatty(STDIN_FILENO) == 1)
        #endif
    }

    /// Returns nil while the child is running.
    private func exitCode() -> Int32? {
        var status: Int32 = 0
        guard waitpid(processID, &status, WNOHANG) == processID else { return nil }
        let signal = status & 0x7f
        if signal == 0 { return (status >> 8) & 0xff }
        // 0x7f means that the child is stopped but has not ended. The shell that stopped it will continue it.
        return signal == 0x7f ? nil : 128 + signal
    }

    private static func signalSet(_ signals: [Int32]) -> sigset_t {
        var set = sigset_t()
        sigemptyset(&set)
        for signal in signals { sigaddset(&set, signal) }
        return set
    }
}
