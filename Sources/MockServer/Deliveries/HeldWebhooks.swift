import MockCore

/// Under a frozen clock, a handler gets its due webhooks when the test next waits for the world, and before that request
/// is served. So the handler never races with the test. It lives inside the world's actor.
final class HeldWebhooks {
    /// A test may wait for its handler by its own means, or make its request with a lock that the handler needs. The
    /// server can see neither, so this limits both the hold and the wait of a request.
    private static let patience = Duration.seconds(2)

    private(set) var deliveries: [Delivery] = []
    /// The number of requests and control calls that wait for webhooks.
    private var waitingCalls = 0
    /// Those among them that go on when no handler is under way.
    private var sleepers: [Sleeper] = []
    private var timer: Task<Void, any Error>?
    /// Whether the held webhooks belong to a test that has ended. Only a move of the clock or a wait sends those.
    private var isOfEndedTest = false

    /// Returns the deliveries that may start, in their order.
    ///
    /// - Parameter holds: Whether new ones for a handler have to wait, unless a call waits for them.
    func pass(_ launched: [Delivery], holds: Bool, in actor: isolated WorldActor) -> [Delivery] {
        guard waitingCalls == 0, holds || !deliveries.isEmpty else { return launched }
        deliveries += launched.filter(\.receiver.isHandler)
        if !deliveries.isEmpty, timer == nil, !isOfEndedTest, actor.followsClock {
            timer = Task {
                try await Task.sleep(for: Self.patience)
                try Task.checkCancellation()
                release(in: actor)
            }
        }
        return launched.filter { !$0.receiver.isHandler }
    }

    /// Call this before a request to a mocked API. One that arrives during a webhook may be the handler's own.
    func sendBeforeRequest(in actor: isolated WorldActor) async {
        guard !isOfEndedTest, actor.moves.gate.webhooksInProgress.isEmpty else { return }
        await sendAndWait(atMost: Self.patience, in: actor)
    }

    /// Runs a control call, after the webhooks that have to precede it.
    func send(
        before call: ControlCall, _ properties: ControlProperties, in actor: isolated WorldActor,
        _ run: () async -> HTTPResponse
    ) async -> HTTPResponse {
        // The old handler gets the webhooks that were meant for it.
        if properties.effect == .setsForwarding, !isOfEndedTest { await sendAndWait(atMost: nil, in: actor) }
        guard properties.waitsForRuns(call) else { return await run() }
        waitingCalls += 1
        defer { waitingCalls -= 1 }
        // A move begins by waiting for all webhooks.
        if properties.movesClock { release(in: actor) } else { await sendAndWait(atMost: Self.patience, in: actor) }
        return await run()
    }

    /// In a replay, the recording says when each webhook is sent.
    private func sendAndWait(atMost limit: Duration?, in actor: isolated WorldActor) async {
        guard !deliveries.isEmpty, actor.followsClock, !actor.isStopped else { return }
        let sleeper = Sleeper()
        sleepers.append(sleeper)
        waitingCalls += 1
        defer { waitingCalls -= 1 }
        release(in: actor)
        await sleeper.sleep(atMost: limit)
    }

    /// Call this when no handler is under way.
    func wakeRequests() { for sleeper in exchange(&sleepers, with: []) { sleeper.wake() } }

    func release(in actor: isolated WorldActor) {
        if !deliveries.isEmpty { actor.webhooks.enqueue(take(), in: actor) }
    }

    /// Keeps the webhooks from a handler whose test has undone its patches. Returns them, the first time.
    func endTest() -> [Delivery] {
        guard !deliveries.isEmpty, !exchange(&isOfEndedTest, with: true) else { return [] }
        timer.take()?.cancel()
        return deliveries
    }

    func drop(where isUnwanted: (Delivery.ID) -> Bool) {
        deliveries.removeAll { isUnwanted($0.id) }
        if deliveries.isEmpty { _ = take() }
    }

    private func take() -> [Delivery] {
        timer.take()?.cancel()
        isOfEndedTest = false
        return exchange(&deliveries, with: [])
    }
}
