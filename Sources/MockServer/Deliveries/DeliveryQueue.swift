import MockCore
import NIOCore

/// The deliveries of one world that were launched and have not completed. Lives inside the world's actor.
///
/// Each receiver has a line and a share of its own, so that one that hangs costs nobody but its own jobs.
struct DeliveryQueue {
    /// Deliveries on the wire at once to one receiver, while there are few; more wait for one of these to complete.
    private static let largestShare = 32
    /// What all shares together come to when there are many receivers. Each has a share of one at least.
    private static let allShares = 1_024

    private struct Receiver {
        /// Deliveries that are ready or open.
        var underWay = 0
        var waiting = CircularBuffer<Delivery>()
    }

    private struct Open {
        let url: String
        let task: Task<Void, Never>
    }

    /// By address: a server may hang at one path and be well at another.
    private var receivers: [String: Receiver] = [:]
    /// To be started now, in the order of their launch.
    private var ready = CircularBuffer<Delivery>()
    private var open: [Delivery.ID: Open] = [:]
    /// The world's generation when unwanted deliveries were last dropped.
    var generation = 0

    var openCount: Int { open.count }

    mutating func append(_ deliveries: [Delivery]) {
        for delivery in deliveries {
            receivers[delivery.url, default: Receiver()].waiting.append(delivery)
            callNext(at: delivery.url)
        }
    }

    /// The next delivery that its receiver has room for.
    mutating func popStartable() -> Delivery? { ready.popFirst() }

    mutating func started(_ delivery: Delivery, _ task: Task<Void, Never>) {
        open[delivery.id] = Open(url: delivery.url, task: task)
    }

    mutating func deliveryCompleted(_ delivery: Delivery) {
        if open.removeValue(forKey: delivery.id) != nil { makeRoom(at: delivery.url) }
    }

    private mutating func makeRoom(at url: String) {
        receivers[url]?.underWay -= 1
        callNext(at: url)
        if receivers[url]?.underWay == 0 { receivers[url] = nil }
    }

    private mutating func callNext(at url: String) {
        let share = max(1, min(Self.largestShare, Self.allShares / max(1, receivers.count)))
        // More than one when the share has grown: others have no deliveries any more.
        while receivers[url, default: Receiver()].underWay < share, let next = receivers[url]?.waiting.popFirst() {
            receivers[url]?.underWay += 1
            ready.append(next)
        }
    }

    /// Breaks off those that nobody waits for any more.
    mutating func drop(where isUnwanted: (Delivery.ID) -> Bool) {
        for url in receivers.keys { receivers[url]?.waiting.removeAll { isUnwanted($0.id) } }
        let dropped = ready.filter { isUnwanted($0.id) }
        ready.removeAll { isUnwanted($0.id) }
        for delivery in dropped { makeRoom(at: delivery.url) }
        for (id, open) in open where isUnwanted(id) { open.task.cancel() }
    }

    /// Breaks everything off.
    mutating func cancel() {
        for open in open.values { open.task.cancel() }
        self = DeliveryQueue()
    }
}
