import Synchronization

/// Suspends one task once. The task waits outside its actor, so it continues on the executor that it prefers.
final class Sleeper: Sendable {
    private let state = Mutex<(isWoken: Bool, task: CheckedContinuation<Void, Never>?)>((false, nil))

    func sleep() async {
        await withCheckedContinuation { task in
            let isWoken = state.withLock { state in
                if !state.isWoken { state.task = task }
                return state.isWoken
            }
            if isWoken { task.resume() }
        }
    }

    /// - Parameter limit: With nil, only `wake` ends the sleep.
    func sleep(atMost limit: Duration?) async {
        let timer = limit.map { limit in
            Task {
                try await Task.sleep(for: limit)
                wake()
            }
        }
        await sleep()
        timer?.cancel()
    }

    /// It may be called before `sleep`.
    func wake() { state.withLock { exchange(&$0, with: (true, nil)) }.task?.resume() }
}
