import MockCore

/// During an advance with `waitForWorkers`, admits requests only while the clock waits for a worker or a webhook
/// handler.
///
/// A worker may poll at any moment. What it saw between two steps of the advance would depend on the timing of threads,
/// and no replay could repeat that. The gate lives inside the world's actor.
final class RequestGate {
    /// The number of advances that wait for workers, and of resets that are ending one.
    var callsInProgress = 0 { didSet { admitIfOpen() } }
    /// The webhooks that outside receivers are handling, by the ID of their input. Such a receiver may call the API.
    var webhooksInProgress: [Int: Delivery] = [:] { didSet { admitIfOpen() } }
    var standsForWorkers = false { didSet { admitIfOpen() } }

    private(set) var waiting: [CheckedContinuation<Void, Never>] = []

    var isOpen: Bool { callsInProgress == 0 || !webhooksInProgress.isEmpty || standsForWorkers }

    func pass(isolation: isolated (any Actor)? = #isolation) async {
        while !isOpen { await withCheckedContinuation { waiting.append($0) } }
    }

    private func admitIfOpen() {
        guard isOpen else { return }
        for request in exchange(&waiting, with: []) { request.resume() }
    }
}
