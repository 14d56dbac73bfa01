import Dispatch

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Catches SIGINT and SIGTERM for the deprecated `start(_:stopsOnSignals:)`. They no longer end the process.
struct StopSignals: Sendable {
    /// Dispatch sources are thread-safe.
    private nonisolated(unsafe) let sources: [any DispatchSourceSignal]

    /// Blocks until the handlers are registered. An earlier signal would be lost, and the program would never end.
    ///
    /// - Parameter handle: Called at each signal.
    init(_ handle: @escaping @Sendable () -> Void) {
        // A serial queue gets a thread even when all others are blocked, as this one is about to be.
        let queue = DispatchQueue(label: "signals")
        let isHeard = DispatchSemaphore(value: 0)
        sources = [SIGINT, SIGTERM].map { number in
            signal(number, SIG_IGN)
            let source = DispatchSource.makeSignalSource(signal: number, queue: queue)
            source.setEventHandler(handler: handle)
            source.setRegistrationHandler { isHeard.signal() }
            source.resume()
            return source
        }
        for _ in sources { isHeard.wait() }
    }

    /// Stops calling the handler. The signals stay ignored.
    func cancel() { for source in sources { source.cancel() } }
}
