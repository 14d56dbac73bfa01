/// Lets requests into an advance with `waitForWorkers` only while its clock stands for a worker or a webhook handler.
///
/// A worker polls at any moment. What it saw between two steps of the advance would depend on the timing of threads,
/// and no replay could repeat that. The gate lives inside the world's actor.
final class RequestGate {
    /// The advances that wait for workers, and any reset that is ending one.
    var callsInProgress = 0 { didSet { admitIfOpen() } }
    /// The webhooks that an outside receiver is handling. It may call the API.
    var webhooksInProgress = 0 { didSet { admitIfOpen() } }
    var standsForWorkers = false { didSet { admitIfOpen() } }

    private var waiting: [CheckedContinuation<Void, Never>] = []

    var isOpen: Bool { callsInProgress == 0 || webhooksInProgress > 0 || standsForWorkers }

    func pass(isolation: isolated (any Actor)? = #isolation) async {
        while !isOpen { await withCheckedContinuation { waiting.append($0) } }
    }

    private func admitIfOpen() {
        guard isOpen else { return }
        for request in exchange(&waiting, with: []) { request.resume() }
    }
}
