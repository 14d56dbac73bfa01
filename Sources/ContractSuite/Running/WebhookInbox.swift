package import HTTPSyntax
import Synchronization
import WireJSON

/// Keeps the webhooks that the suite's jobs send. The command connects it to a listener.
package final class WebhookInbox: Sendable {
    struct Webhook: Sendable {
        let executor: WebhookJobs
        let method: String
        let headers: Headers
        let query: [String]
        /// This is null if the request has a `defect`.
        let body: JSON
        /// Why the body cannot be read, with the start of the request.
        let defect: String?
        let arrival = ContinuousClock.now

        var isAggregated: Bool { body["aggregated"] != nil || body["jobs"] != nil }
        /// The part of the body that is about its first job.
        var entry: JSON { body["jobs"]?[0] ?? body }
        var jobs: [JSON] { (body["jobs"]?.arrayValue ?? [body]).map { $0.field("job") } }
    }

    /// The address at which the server under test reaches the listener.
    let baseURL: String
    /// Only the server under test learns this part of the path.
    private let token: String
    private let received = Mutex<(webhooks: [Webhook], bytes: Int)>(([], 0))

    /// A run gets about 40 webhooks of less than 5 kB. Beyond this size in all, the inbox responds with 503.
    private static let maximumBytes = 16 << 20

    package init(baseURL: String) {
        self.baseURL = baseURL
        var generator = SystemRandomNumberGenerator()
        token = (0..<2).map { _ in String(generator.next(), radix: 16) }.joined()
    }

    var webhooks: [Webhook] { received.withLock { $0.webhooks } }

    func url(of executor: WebhookJobs) -> String {
        baseURL + path(of: executor) + (executor == .put ? "?\(WebhookJobs.query)" : "")
    }

    /// The headers of the listener's response with this status.
    package func headers(for status: Int) -> [(String, String)] {
        status == WebhookJobs.redirecting.status ? [("Location", url(of: .redirected))] : []
    }

    /// Keeps a request if it is for one of this run's executors, and returns the status with which to respond.
    ///
    /// - Parameter body: This is nil if the listener has rejected it for its size.
    @discardableResult
    package func receive(method: String, target: String, headers: Headers, body: [UInt8]?) -> Int {
        let url = URLParts(requestTarget: target)
        // A gateway may keep, remove or replace the path of the base URL.
        guard let executor = WebhookJobs.allCases.first(where: { url.path.hasSuffix(path(of: $0)) }) else {
            return 404
        }
        let json = body.flatMap { try? JSON.parse($0) }
        let webhook = Webhook(
            executor: executor, method: method, headers: headers,
            query: url.queryItems.map { "\($0.name)=\($0.value)" }, body: json ?? .null,
            defect: json == nil ? Self.defect(of: body, headers, request: "\(method) …/\(executor.rawValue)") : nil)
        return received.withLock { received in
            guard received.bytes < Self.maximumBytes else { return 503 }
            received.webhooks.append(webhook)
            received.bytes += (body?.count ?? 0) + headers.memoryBytes
            return executor.status
        }
    }

    private func path(of executor: WebhookJobs) -> String {
        "/\(TestContext.webhookMark)-\(token)/\(executor.rawValue)"
    }

    private static func defect(of body: [UInt8]?, _ headers: Headers, request: String) -> String {
        guard let body else {
            return "a body that is too large: \(request), Content-Length \(headers["Content-Length"] ?? "unknown")"
        }
        return
            "a body of \(body.count) bytes that is not JSON: \(request) \(ValueText.of(String(decoding: body, as: UTF8.self)))"
    }
}
