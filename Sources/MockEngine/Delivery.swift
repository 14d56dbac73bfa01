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
    /// Tells a receiver in the test's process not to wait for the test's thread.
    package static let urgentHeader = "X-Mock-Urgent"
    /// Whether its receiver runs in the test's process. Such webhooks are sent one at a time.
    package var isInProcess = false
    /// Whether it is sent one at a time too, because a move of the clock has brought it to the application.
    package var waitsItsTurn = false
    /// Whether it goes to a target of `deliver_to`.
    package var isForHandler = false
    /// Whether it would have gone to such a target if `deliver_to` had been given a path.
    package var missesHandler = false
    /// Whether it goes to a target of `deliver_to` or `--forward-to` instead of the executor's own URL.
    package var isForwarded = false
    /// The addresses of its world, by which the server recognises its own sinks.
    package var addresses: WorldAddresses?
    /// Advice to show the user if the receiver responds with 404 or 405.
    package var hintForUnknownPath: String?
    /// The copies that a fault adds.
    package var copies: WebhookCopies?
    /// Whether it is a copy that a fault added.
    package var isCopy = false
    /// Whether it is the webhook of a manual run or a test invocation, and no copy of that.
    package var isManual = false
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
        /// Whether it is the second webhook of a run that a fault has duplicated.
        package var isDuplicate = false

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

/// A delivery in flight and the jobs that wait for its outcome.
struct ActiveDelivery {
    let delivery: Delivery
    /// The `JobSource.number` of the jobs' API.
    let source: Int64
    let jobs: [Int64]
    /// The outcome stays here from the end of the delivery until it is stored.
    var outcome: Outcome?
}

/// Tracks each delivery of a world from its creation until its outcome is stored.
package struct ActiveDeliveries {
    /// The deliveries that the current transaction has created. They are sent only after it commits.
    var decided: [ActiveDelivery] = []
    private var underWay: [Delivery.ID: ActiveDelivery] = [:]
    /// The number of deliveries whose outcome is not known yet.
    private var unsettled = 0
    private var outbox: [Delivery] = []
    /// Deliveries that begin while others are under way belong to the next round. This is the present one.
    private var round = (number: 0, lastID: Delivery.ID(0), unsettled: 0)
    package static let maximumRounds = 1_000
    package private(set) var lastID: Delivery.ID = 0

    package mutating func nextID() -> Delivery.ID {
        lastID += 1
        return lastID
    }

    /// Discards the deliveries created since `mark`, because their transaction was rolled back.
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

    /// Whether an outcome is still unknown. Outcomes that are known but not yet stored do not count.
    package var awaitsOutcomes: Bool { unsettled > 0 }

    /// Whether the receivers keep causing new deliveries, so that a frozen clock would never leave its instant.
    package var isEndless: Bool { round.number > Self.maximumRounds }

    package func awaits(_ id: Delivery.ID) -> Bool { underWay[id] != nil }

    /// Moves the deliveries of a committed transaction to the outbox.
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

    /// Sets a delivery's outcome. Returns false if the delivery is unknown or already has one.
    mutating func complete(_ id: Delivery.ID, _ outcome: Outcome, isFrozen: Bool) -> Bool {
        guard let active = underWay[id], active.outcome == nil else { return false }
        underWay[id]?.outcome = outcome
        unsettled -= 1
        if id <= round.lastID { round.unsettled -= 1 }
        if round.unsettled == 0 { round = (isFrozen && unsettled > 0 ? round.number + 1 : 0, lastID, unsettled) }
        return true
    }

    /// The completed deliveries, ordered by ID. With `all`, the list is empty until every delivery has completed.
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
