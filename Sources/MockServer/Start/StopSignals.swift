import Dispatch

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// SIGINT and SIGTERM, for whoever has something to put in order before the end: they end the program no more.
package struct StopSignals: Sendable {
    /// Dispatch sources are thread-safe.
    private nonisolated(unsafe) let sources: [any DispatchSourceSignal]

    /// Returns when the signals are heard: one that came before would be lost, and the program would never end.
    ///
    /// - Parameter handle: Called at each signal.
    package init(_ handle: @escaping @Sendable () -> Void) {
        // A queue of its own has a thread of its own, also where all others wait, as this one does.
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

    /// Hears of no more signals; they stay ignored.
    package func cancel() { for source in sources { source.cancel() } }
}
