import MockCore
import NIOCore

/// The deliveries of one world that were launched and have not completed. It lives inside the world's actor.
///
/// Each receiver has its own queue and concurrency limit, so a receiver that hangs delays only its own jobs.
struct DeliveryQueue {
    /// The maximum number of concurrent deliveries to one receiver.
    private static let largestShare = 32
    /// Many receivers divide this number of concurrent deliveries between them, but each gets at least one.
    private static let allShares = 1_024
    /// All webhooks that are sent one at a time share this key.
    private static let oneAtATime = "one at a time"

    private struct Receiver {
        /// Deliveries that are ready or open.
        var underWay = 0
        var waiting = CircularBuffer<Delivery>(initialCapacity: 1)
    }

    private struct Open {
        let receiver: String
        let task: Task<Void, Never>
    }

    /// The key is the whole URL, because a server may hang at one path and work at another.
    private var receivers: [String: Receiver] = [:]
    /// The deliveries that can start now.
    private var ready = CircularBuffer<Delivery>(initialCapacity: 1)
    private var open: [Delivery.ID: Open] = [:]
    /// The world's generation when unwanted deliveries were last dropped.
    var generation = 0

    var taskCount: Int { open.count }
    /// Whether one of the webhooks that go one at a time is under way, such as one for a test's handler.
    var isTurnTaken: Bool { receivers[Self.oneAtATime] != nil }

    /// How many deliveries each of this many receivers gets at once.
    static func share(among count: Int) -> Int { max(1, min(largestShare, allShares / max(1, count))) }

    private static func receiver(of delivery: Delivery) -> String {
        delivery.isInProcess || delivery.waitsItsTurn ? oneAtATime : delivery.url
    }

    mutating func append(_ deliveries: [Delivery]) {
        for delivery in deliveries {
            let receiver = Self.receiver(of: delivery)
            receivers[receiver, default: Receiver()].waiting.append(delivery)
            callNext(at: receiver)
        }
    }

    /// Removes and returns the next delivery that can start.
    mutating func popStartable() -> Delivery? { ready.popFirst() }

    mutating func started(_ delivery: Delivery, _ task: Task<Void, Never>) {
        open[delivery.id] = Open(receiver: Self.receiver(of: delivery), task: task)
    }

    mutating func deliveryCompleted(_ delivery: Delivery) {
        if open.removeValue(forKey: delivery.id) != nil { makeRoom(at: Self.receiver(of: delivery)) }
    }

    private mutating func makeRoom(at receiver: String) {
        receivers[receiver]?.underWay -= 1
        callNext(at: receiver)
        if receivers[receiver]?.underWay == 0 { receivers[receiver] = nil }
    }

    private mutating func callNext(at receiver: String) {
        let share = receiver == Self.oneAtATime ? 1 : Self.share(among: receivers.count)
        // Several can start at once, because the share grows when other receivers have finished.
        while receivers[receiver, default: Receiver()].underWay < share,
            let next = receivers[receiver]?.waiting.popFirst()
        {
            receivers[receiver]?.underWay += 1
            ready.append(next)
        }
    }

    /// Removes unwanted deliveries from the queues, and cancels those that have started.
    mutating func drop(where isUnwanted: (Delivery.ID) -> Bool) {
        for receiver in receivers.keys { receivers[receiver]?.waiting.removeAll { isUnwanted($0.id) } }
        let dropped = ready.filter { isUnwanted($0.id) }
        ready.removeAll { isUnwanted($0.id) }
        for delivery in dropped { makeRoom(at: Self.receiver(of: delivery)) }
        for (id, open) in open where isUnwanted(id) { open.task.cancel() }
    }

    mutating func cancel() {
        for open in open.values { open.task.cancel() }
        self = DeliveryQueue()
    }
}
