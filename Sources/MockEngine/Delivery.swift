package import CivilTime
package import HTTPSyntax
package import WireJSON

/// A webhook to send. The world only describes it; the server sends it and reports the outcome to the world.
package struct Delivery: Sendable, Identifiable {
    /// IDs increase in the order in which the deliveries were created.
    package var id: Int64
    package let method: String
    package let url: String
    package var headers: [(name: String, value: String)]
    package var body: [UInt8]
    package var cause = Cause()
    /// The fault that delays this webhook or keeps it from being sent.
    package var fault: WebhookFault?
    /// The real server's timeout for one delivery. Read in source: server-behaviour 6.5.
    package static let timeLimit = Span.seconds(30)
    /// Carries the world's time. The real server does not send it.
    package static let timeHeader = "X-Mock-Now"
    /// Tells a receiver in the test's process to handle this webhook together with its overlapping copy.
    package static let pairHeader = "X-Mock-Pair"
    package var receiver = Receiver.executor
    package var purpose = Purpose.run
    /// The addresses of its world, by which the server recognises its own sinks.
    package var addresses: WorldAddresses?
    /// Advice to show the user if the receiver responds with 404 or 405.
    package var hintForUnknownPath: String?
    /// The copies that a fault adds.
    package var copies: WebhookCopies?
    /// Says whether a redirect may lead to a `host:port`; nil allows all.
    package var allowsRedirect: (@Sendable (String) -> Bool)?
    package static let secretHeader = "X-Webhook-Secret"

    /// The URL to connect to. It differs from `url` for a sink under an address that only clients can reach.
    package var insideURL: String { addresses?.insideURL(ofSink: url) ?? url }

    package var isForSink: Bool {
        let bytes = url.utf8
        return bytes.indices.contains { bytes[$0] == UInt8(ascii: "/") && bytes[$0...].starts(with: "/__sink/".utf8) }
    }
    package var sinkName: Substring? { URLParts(url).sinkName }

    /// Who receives a webhook.
    package enum Receiver: Equatable, Sendable {
        /// Whatever is at the executor's own URL, which may be a sink.
        case executor
        /// The target of `--forward-to`.
        case application
        /// The target of `deliver_to`, at a URL of its own.
        case handlerAtURL
        /// The target of `deliver_to`, which a test package serves in the test's process.
        case handlerInTest

        package var isHandler: Bool { self == .handlerAtURL || self == .handlerInTest }
    }

    /// Why a webhook is sent.
    package enum Purpose: Sendable {
        /// It is an attempt of a scheduled run.
        case run
        /// A request waits for it: a manual run or a test invocation.
        case request
        /// A fault has made its run happen twice, and this is the second webhook.
        case secondRun
        /// A fault repeats another webhook with it.
        case copy
        /// A fault sends it before another webhook, with a wrong secret or none.
        case forgery

        /// Whether it accompanies another webhook, and has no effect on a run.
        package var isCopy: Bool { self == .copy || self == .forgery }
    }

    /// Describes the run that caused a delivery. It is not part of the HTTP request.
    package struct Cause: Sendable {
        /// When the delivery was created, on the world's clock.
        package var at = Instant.epoch
        /// The IDs of the jobs in their own API. The list is empty for a test invocation.
        package var jobs: [JSON] = []
        package var executorID: Int64?
        /// The first attempt of a run is number 1.
        package var attempt: Int64 = 1
        /// The scheduled time of the run, which its retries share.
        package var runAt = Instant.epoch
        /// The names of the faults that affected the run or the webhook.
        package var faults: [String] = []

        package init(at: Instant = .epoch, executorID: Int64? = nil) {
            self.at = at
            self.executorID = executorID
        }
    }

    package init(id: Int64, method: String, url: String, headers: Headers, body: [UInt8], cause: Cause = Cause()) {
        self.id = id
        self.method = method
        self.url = url
        self.headers = headers
        self.body = body
        self.cause = cause
    }
}
