package import HTTPSyntax
import Synchronization
import WireJSON

/// Keeps the webhooks that the suite's jobs send. The command connects it to a listener.
package final class WebhookInbox: Sendable {
    struct Webhook: Sendable {
        let executor: WebhookJobs
        let method: String
        let headers: Headers
        /// This is null if the body is not JSON.
        let body: JSON
        let arrival = ContinuousClock.now

        var isAggregated: Bool { body["aggregated"] != nil || body["jobs"] != nil }
        var jobs: [JSON] { (body["jobs"]?.arrayValue ?? [body]).map { $0.field("job") } }
    }

    /// The address at which the server under test reaches the listener.
    let baseURL: String
    /// Only the server under test learns this part of the path.
    private let token: String
    private let received = Mutex<(webhooks: [Webhook], bytes: Int)>(([], 0))

    /// A run gets about 30 webhooks of less than 2 kB. Beyond this size in all, the inbox responds with 503.
    private static let maximumBytes = 16 << 20

    package init(baseURL: String) {
        self.baseURL = baseURL
        var generator = SystemRandomNumberGenerator()
        token = (0..<2).map { _ in String(generator.next(), radix: 16) }.joined()
    }

    var webhooks: [Webhook] { received.withLock { $0.webhooks } }

    func url(of executor: WebhookJobs) -> String { baseURL + path(of: executor) }

    /// Keeps a request if it is for one of this run's executors, and returns the status with which to respond.
    package func receive(method: String, path: String, headers: Headers, body: [UInt8]) -> Int {
        // A gateway may keep, remove or replace the path of the base URL.
        guard let executor = WebhookJobs.allCases.first(where: { path.hasSuffix(self.path(of: $0)) }) else {
            return 404
        }
        let webhook = Webhook(
            executor: executor, method: method, headers: headers, body: (try? JSON.parse(body)) ?? .null)
        return received.withLock { received in
            guard received.bytes < Self.maximumBytes else { return 503 }
            received.webhooks.append(webhook)
            received.bytes += body.count + headers.memoryBytes
            return executor.status
        }
    }

    private func path(of executor: WebhookJobs) -> String { "/\(token)/\(executor.rawValue)" }
}
