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
    /// The deliveries that have completed after the first `freeRounds`. Those rounds may be of any size.
    private var chained = 0
    private static let (freeRounds, longestChain) = (3, 1_000)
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
    package var isEndless: Bool { chained > Self.longestChain }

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
        chained = round.number > Self.freeRounds && isFrozen && unsettled > 0 ? chained + 1 : 0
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
