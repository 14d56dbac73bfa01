import Dispatch
import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// A signal that asks the program to stop. One thread receives them for every command.
struct StopRequest: Sendable {
    let signal: Int32
    /// Whether the terminal has sent it to the whole process group, as it does for Ctrl-C.
    private(set) var hasReachedGroup: Bool
    /// Whether somebody asks again, and so does not want to wait for the clean-up.
    private(set) var isInsistent = false
    private let time = ContinuousClock.now

    private struct State {
        var handler: (@Sendable (StopRequest) -> Void)?
        var handlesQuit = false
        var latest: StopRequest?
        var wasCtrlCTyped = false
    }

    /// SIGHUP is left alone if it was ignored at the start, as under `nohup`.
    static let signals = [SIGINT, SIGTERM, SIGQUIT] + (isIgnored(SIGHUP) ? [] : [SIGHUP])
    /// `timeout` and `npm run` deliver one stop twice, milliseconds apart.
    private static let moment = Duration.milliseconds(400)
    private static let state = Mutex(State())
    /// The program sends this signal to itself in `catchUp`. Its number is higher than those of `signals`, so the
    /// thread receives it after them.
    private static let marker = SIGURG
    private static let markerReceived = DispatchSemaphore(value: 0)

    /// The last request that a handler has received.
    static var latest: StopRequest? { state.withLock { $0.latest } }

    /// Call this before any other thread exists, so that all threads inherit the blocked signals.
    static func listen() {
        ignoreBrokenPipes()
        var blocked = signalSet(signals + [marker])
        pthread_sigmask(SIG_BLOCK, &blocked, nil)
        keepWhileBlocked(marker)
        DispatchQueue(label: "signals").async { while true { next()?.deliver() } }
    }

    /// Waits until the thread has handled the signals that have already arrived. The limit prevents a hang on a system
    /// that loses the marker.
    static func catchUp() {
        // Other programs can send the marker too. The thread has counted theirs, and may be about to count one more.
        while markerReceived.wait(timeout: .now()) == .success {}
        let deadline = DispatchTime.now() + .seconds(10)
        for _ in 1...2 {
            kill(getpid(), marker)
            _ = markerReceived.wait(timeout: deadline)
        }
    }

    /// From now on a request calls `handler`, and no longer ends the process. If an earlier handler has received one,
    /// this handler gets it too.
    static func handle(includingQuit: Bool = false, _ handler: @escaping @Sendable (StopRequest) -> Void) {
        let earlier = state.withLock { state in
            state.handler = handler
            state.handlesQuit = includingQuit
            // A process that has started since then has not received it.
            state.latest?.hasReachedGroup = false
            return state.latest
        }
        if let earlier { handler(earlier) }
    }

    /// From now on a request is only noted in `latest`.
    static func postpone(includingQuit: Bool = false) { handle(includingQuit: includingQuit) { _ in } }

    /// Ends the process. After a typed Ctrl-C, 130 becomes an end by that signal. A shell shows the same code, but only
    /// then does it also leave the script or loop around this program.
    static func end(withCode code: Int32) -> Never {
        if code == Interruptible.exitCode, state.withLock({ $0.wasCtrlCTyped }) {
            StopRequest(signal: SIGINT, hasReachedGroup: true).endProcess()
        }
        exit(code)
    }

    /// Ends the process from within a handler.
    func endAtOnce() -> Never {
        if hasReachedGroup, signal == SIGINT { endProcess() }
        exit(Interruptible.exitCode)
    }

    private func deliver() {
        Self.state.withLock { state in
            if hasReachedGroup, signal == SIGINT { state.wasCtrlCTyped = true }
            guard let handler = state.handler, signal != SIGQUIT || state.handlesQuit else { return endProcess() }
            var request = self
            if let last = state.latest {
                let isTypedTwice = hasReachedGroup && last.hasReachedGroup && signal != SIGHUP
                let isSameStop = time - last.time < Self.moment && !isTypedTwice
                if isSameStop, signal == last.signal { return }
                // Closing the terminal during a clean-up is no reason to abandon it.
                request.isInsistent = !isSameStop && signal != SIGHUP
            }
            state.latest = request
            handler(request)
        }
    }

    /// Does what the signal would have done if it were not blocked.
    private func endProcess() {
        // Linux takes no default action for a container's first process.
        if getpid() == 1 { _exit(128 + signal) }
        var own = signalSet([signal])
        pthread_sigmask(SIG_UNBLOCK, &own, nil)
        raise(signal)
        pthread_sigmask(SIG_BLOCK, &own, nil)
    }

    /// Waits for a signal. Returns nil for the marker, and if the wait was interrupted, as by Ctrl-Z.
    private static func next() -> StopRequest? {
        var awaited = signalSet(signals + [marker])
        #if canImport(Glibc)
            var details = siginfo_t()
            let signal = sigwaitinfo(&awaited, &details)
            let isFromTerminal = details.si_code == Int32(SI_KERNEL)
        #else
            // macOS does not tell where a signal comes from.
            var signal: Int32 = 0
            sigwait(&awaited, &signal)
            let isFromTerminal = (signal == SIGINT || signal == SIGQUIT) && isatty(STDIN_FILENO) == 1
        #endif
        if signal == marker { markerReceived.signal() }
        guard signals.contains(signal) else { return nil }
        // A terminal that is closed signals only its first process.
        let isOnlyForUs = signal == SIGHUP && getsid(0) == getpid()
        return StopRequest(signal: signal, hasReachedGroup: isFromTerminal && !isOnlyForUs)
    }
}

func signalSet(_ signals: [Int32]) -> sigset_t {
    var set = sigset_t()
    sigemptyset(&set)
    for signal in signals { sigaddset(&set, signal) }
    return set
}

/// A reader that leaves, as in `serve | head -1`, is no request to stop. SwiftNIO does this too, but only on Linux.
private func ignoreBrokenPipes() { signal(SIGPIPE, SIG_IGN) }

/// macOS discards a signal that is ignored by default, even if it is blocked, unless it has a handler.
private func keepWhileBlocked(_ number: Int32) { signal(number) { _ in } }

private func isIgnored(_ number: Int32) -> Bool {
    let action = signal(number, SIG_IGN)
    signal(number, action)
    return unsafeBitCast(action, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self)
}
