/// Runs a server's shutdown code once, however many callers stop it or wait for it.
package final class Stoppable: Sendable {
    private let notice: AsyncStream<Void>.Continuation
    private let running: Task<Void, any Error>

    /// - Parameter end: Runs when ``stop()`` is called for the first time.
    package init(_ end: @escaping @Sendable () async throws -> Void) {
        let (notices, notice) = AsyncStream.makeStream(of: Void.self)
        self.notice = notice
        running = Task {
            for await _ in notices {}
            try await end()
        }
    }

    /// Starts the shutdown, and returns when it has finished.
    package func stop() async throws {
        notice.finish()
        try await waitUntilStopped()
    }

    /// Returns when the shutdown has finished, without starting it.
    package func waitUntilStopped() async throws { try await running.value }
}
