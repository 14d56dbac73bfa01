import CivilTime
import MockCore
import Synchronization

/// The requests of one world that wait for it to change.
final class LongPolls: Sendable {
    private struct Poll {
        /// Whether the wait must end now: it has timed out, the client has disconnected, or the world has stopped.
        var isOver: Bool
        var sleeper: CheckedContinuation<Void, Never>?

        mutating func wake(isOver: Bool = false) {
            if isOver { self.isOver = true }
            sleeper?.resume()
            sleeper = nil
        }
    }

    private struct State {
        var polls: [Int: Poll] = [:]
        var lastID = 0
        var isStopped = false
    }

    private let state = Mutex(State())

    var sleeperCount: Int { state.withLock { $0.polls.values.count { $0.sleeper != nil } } }

    /// Calls `retry` whenever the world has changed, until it has a result. It must have one when the wait is over.
    func wait(
        _ wait: Wait, clock: WallClock, isolation: isolated (any Actor)? = #isolation,
        retry: (_ isOver: Bool) -> HandlerResult?
    ) async -> HandlerResult {
        let id = state.withLock { state in
            state.lastID += 1
            state.polls[state.lastID] = Poll(isOver: state.isStopped)
            return state.lastID
        }
        let expiry = startExpiry(of: id, wait, clock)
        defer {
            expiry.cancel()
            state.withLock { $0.polls[id] = nil }
        }
        while true {
            await withTaskCancellationHandler {
                await withCheckedContinuation(isolation: isolation) { sleep(id, $0) }
            } onCancel: {
                wake(id, isOver: true)
            }
            if let result = retry(state.withLock { $0.polls[id]?.isOver ?? true }) { return result }
        }
    }

    func worldChanged() {
        state.withLock { state in
            for id in state.polls.keys { state.polls[id]?.wake() }
        }
    }

    /// Ends every wait, including any that begins later.
    func stop() {
        state.withLock { state in
            state.isStopped = true
            for id in state.polls.keys { state.polls[id]?.wake(isOver: true) }
        }
    }

    private func startExpiry(of id: Int, _ wait: Wait, _ clock: WallClock) -> Task<Void, any Error> {
        Task {
            let end = clock.uptime + wait.bound.duration
            while let retry = wait.retry, clock.uptime < end {
                try await Task.sleep(for: retry.duration)
                wake(id, isOver: false)
            }
            try await Task.sleep(for: max(.zero, end - clock.uptime))
            wake(id, isOver: true)
        }
    }

    private func sleep(_ id: Int, _ sleeper: CheckedContinuation<Void, Never>) {
        state.withLock { state in
            if state.polls[id]?.isOver ?? true { sleeper.resume() } else { state.polls[id]?.sleeper = sleeper }
        }
    }

    private func wake(_ id: Int, isOver: Bool) { state.withLock { $0.polls[id]?.wake(isOver: isOver) } }
}
