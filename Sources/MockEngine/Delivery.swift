public import CivilTime
package import HTTPSyntax
public import WireJSON

/// A webhook to send: a value, sent by the server, whose outcome comes back to the world.
public struct Delivery: Sendable, Identifiable {
    /// Counts up in the order of launch.
    public package(set) var id: Int64
    public let method: String
    public let url: String
    public package(set) var headers: [(name: String, value: String)]
    public package(set) var body: [UInt8]
    public package(set) var cause = Cause()
    /// What a test has put in its way.
    public package(set) var fault: WebhookFault?
    /// Each delivery gets this long. Read in source: server-behaviour 6.5.
    public static let timeLimit = Span.seconds(30)
    /// Carries the world's time. The real server does not send it.
    package static let timeHeader = "X-Mock-Now"
    /// Tells a receiver in the test's process not to wait for the test's thread.
    package static let urgentHeader = "X-Mock-Urgent"
    /// Whether its receiver runs in the test's process. Such webhooks are sent one at a time.
    package var isInProcess = false
    /// Whether it goes to a target of `deliver_to`.
    package var isForHandler = false
    /// Whether it goes there or to `--forward-to`, in place of the executor's own URL.
    package var isForwarded = false
    /// The copies that a fault adds.
    package var copies: WebhookCopies?
    /// Whether it is one of those copies.
    package var isCopy = false
    /// Says whether a redirect may lead to a `host:port`; nil allows all.
    package var allowsRedirect: (@Sendable (String) -> Bool)?
    package static let secretHeader = "X-Webhook-Secret"

    package var isForSink: Bool { url.contains("/__sink/") }

    /// What a delivery is sent for. Nothing of it goes over the wire.
    public struct Cause: Sendable {
        /// When it was decided, by the world's clock.
        public package(set) var at = Instant.epoch
        /// The ids of the jobs, as the API they belong to has them; none when a webhook is only tried out.
        public package(set) var jobs: [JSON] = []
        public package(set) var executorID: Int64?
        /// Counted from 1.
        public package(set) var attempt: Int64 = 1
        /// The instant the run is for, which its retries share.
        public package(set) var runAt = Instant.epoch
        /// The names of the faults that have touched the run or the webhook.
        public package(set) var faults: [String] = []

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

/// A delivery under way and the jobs that wait for it.
struct ActiveDelivery {
    let delivery: Delivery
    /// Whose jobs they are: `JobSource.number`.
    let source: Int64
    let jobs: [Int64]
    /// Known once it ended; kept until it is written down.
    var outcome: Outcome?
}

/// The deliveries of a world, from the decision to the written outcome.
package struct ActiveDeliveries {
    /// Decided by the transaction under way: they leave once it is committed.
    var decided: [ActiveDelivery] = []
    private var underWay: [Delivery.ID: ActiveDelivery] = [:]
    /// Those whose outcome is not known.
    private var unsettled = 0
    private var outbox: [Delivery] = []
    package private(set) var lastID: Delivery.ID = 0

    package mutating func nextID() -> Delivery.ID {
        lastID += 1
        return lastID
    }

    /// What was decided since `mark` was taken has been undone.
    mutating func goBack(to mark: Mark) {
        decided.removeLast(decided.count - mark.decided)
        lastID = mark.lastID
    }

    struct Mark {
        fileprivate let decided: Int
        fileprivate let lastID: Delivery.ID
    }

    var mark: Mark { Mark(decided: decided.count, lastID: lastID) }

    package var isEmpty: Bool { underWay.isEmpty && decided.isEmpty }

    /// False also when outcomes are known and could not be written yet.
    package var awaitsOutcomes: Bool { unsettled > 0 }

    package func awaits(_ id: Delivery.ID) -> Bool { underWay[id] != nil }

    /// What was decided leaves.
    mutating func release() {
        guard !decided.isEmpty else { return }
        for active in decided {
            underWay[active.delivery.id] = active
            outbox.append(active.delivery)
        }
        unsettled += decided.count
        decided = []
    }

    package mutating func takeOutbox() -> [Delivery] {
        defer { outbox = [] }
        return outbox
    }

    /// False when nobody waits for it any more.
    mutating func complete(_ id: Delivery.ID, _ outcome: Outcome) -> Bool {
        guard let active = underWay[id], active.outcome == nil else { return false }
        underWay[id]?.outcome = outcome
        unsettled -= 1
        return true
    }

    /// Those that have ended, in the order of their launch; none while `all` have to end first and some have not.
    func completed(all: Bool) -> [ActiveDelivery] {
        guard !underWay.isEmpty, !all || unsettled == 0 else { return [] }
        return underWay.values.filter { $0.outcome != nil }.sorted { $0.delivery.id < $1.delivery.id }
    }

    mutating func forget(_ deliveries: [ActiveDelivery]) {
        for active in deliveries { underWay[active.delivery.id] = nil }
    }

    package mutating func forgetAll() { self = ActiveDeliveries(lastID: lastID) }

    package init() {}

    package init(lastID: Delivery.ID) { self.lastID = lastID }
}
