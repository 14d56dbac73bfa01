import ContractReport
import WireJSON

/// Reads the pending webhooks, and makes the calls that wait for them.
extension ControlClient {
    /// This is empty for a server of an earlier release, which lacks the operation.
    var openWebhooks: JSON { (try? call("GET", "deliveries/pending")) ?? [:] }

    var pendingWebhooks: [JSON] { openWebhooks.rows("pending") }

    /// Makes a call that may take long, and says on standard error which webhook is holding it up.
    @discardableResult
    func callAndWait(_ method: String, _ path: String, _ body: JSON? = .none, showsClock: Bool = false) throws -> JSON {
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
            let pending = (try? await send("GET", "deliveries/pending"))?.rows("pending") ?? []
            if let oldest = pending.first, oldest.number("milliseconds") >= 1000 {
                let identity = [oldest.shown("at"), oldest.webhookSubject]
                guard identity != announced else { continue }
                announced = identity
                let others = pending.count > 1 ? ", and \(pending.count - 1) more" : ""
                note("Waiting for \(oldest.shown("url")) to respond (\(oldest.webhookSubject)\(others)).")
            } else if showsClock {
                note("Advancing: reached \(try await send("GET", "clock").date("now"))")
            }
        }
    }
}

extension JSON {
    /// What a webhook is for: `job 1,2`, or `test` for a test invocation.
    var webhookSubject: String {
        rows("jobIds").isEmpty ? "test" : "job \(rows("jobIds").map(\.text).joined(separator: ","))"
    }

    /// `, fault NAME` for a webhook that a fault has touched.
    var faultSuffix: String { shown("fault").isEmpty ? "" : ", fault \(shown("fault"))" }

    /// How long a pending webhook has had no response.
    var waitingTime: String { Terminal.duration(seconds: number("milliseconds") / 1000) }
}
