import ContractReport
import WireJSON

/// Makes the calls that wait for pending webhooks.
extension ControlClient {
    /// Makes a call that may take long, and says on standard error which webhook is holding it up.
    @discardableResult
    func callAndWait(_ method: String, _ path: String, _ body: JSON? = .none, showsClock: Bool = false) throws
        -> ResponseField
    {
        try waitFor {
            let progress = Task { try await showProgress(showsClock: showsClock) }
            defer { progress.cancel() }
            return try await send(method, path, body, timeout: Self.longestWait)
        }
    }

    private func showProgress(showsClock: Bool) async throws {
        var announced: [String] = []
        while true {
            try await Task.sleep(for: .seconds(2))
            let pending = try await Remote.OpenWebhooks(from: send("GET", "deliveries/pending")).pending
            if let oldest = pending.first, oldest.milliseconds >= 1000 {
                let identity = [oldest.at.text, oldest.jobIDs.webhookSubject]
                guard identity != announced else { continue }
                announced = identity
                let subjects = PlainText.abridged(pending.map(\.jobIDs.webhookSubject), to: 1).joined(separator: ", ")
                note("Waiting for \(oldest.url) to respond (\(subjects)).")
            } else if showsClock {
                note("Advancing: reached \(try await Remote.Clock(from: send("GET", "clock")).now)")
            }
        }
    }
}
