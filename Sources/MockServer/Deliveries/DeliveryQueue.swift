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
        /// Deliveries that are ready or have started.
        var underWay = 0
        var waiting = CircularBuffer<Delivery>(initialCapacity: 1)
    }

    /// The key is the whole URL, because a server may hang at one path and work at another.
    private var receivers: [String: Receiver] = [:]
    /// The deliveries that can start now.
    private var ready = CircularBuffer<Delivery>(initialCapacity: 1)
    /// The key of the receiver of each delivery that is ready or has started.
    private var underWay: [Delivery.ID: String] = [:]
    private var tasks: [Delivery.ID: Task<Void, Never>] = [:]
    /// The world's generation when unwanted deliveries were last dropped.
    var generation = 0

    var taskCount: Int { tasks.count }
    /// Whether one of the webhooks that go one at a time is under way, such as one for a test's handler.
    var isTurnTaken: Bool { receivers[Self.oneAtATime] != nil }

    /// How many deliveries each of this many receivers gets at once.
    static func share(among count: Int) -> Int { max(1, min(largestShare, allShares / max(1, count))) }

    /// - Parameter isClockFrozen: If so, the application gets its webhooks one at a time, as a test's process always does.
    mutating func append(_ deliveries: [Delivery], isClockFrozen: Bool) {
        for delivery in deliveries {
            let reachesApplication = delivery.receiver != .executor && delivery.fault?.end == nil
            let takesTurn = delivery.receiver == .handlerInTest || isClockFrozen && reachesApplication
            let receiver = takesTurn ? Self.oneAtATime : delivery.url
            receivers[receiver, default: Receiver()].waiting.append(delivery)
            callNext(at: receiver)
        }
    }

    /// Lets a webhook start that waits for its turn.
    mutating func skipTurn(_ id: Delivery.ID) {
        guard let index = receivers[Self.oneAtATime]?.waiting.firstIndex(where: { $0.id == id }),
            let delivery = receivers[Self.oneAtATime]?.waiting.remove(at: index)
        else { return }
        admit(delivery, at: Self.oneAtATime)
    }

    /// Removes and returns the next delivery that can start.
    mutating func popStartable() -> Delivery? { ready.popFirst() }

    mutating func started(_ delivery: Delivery, _ task: Task<Void, Never>) { tasks[delivery.id] = task }

    mutating func deliveryCompleted(_ id: Delivery.ID) {
        tasks[id] = nil
        if let receiver = underWay.removeValue(forKey: id) { makeRoom(at: receiver) }
    }

    private mutating func admit(_ delivery: Delivery, at receiver: String) {
        receivers[receiver]?.underWay += 1
        underWay[delivery.id] = receiver
        ready.append(delivery)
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
            admit(next, at: receiver)
        }
    }

    /// Removes unwanted deliveries from the queues, and cancels those that have started.
    mutating func drop(where isUnwanted: (Delivery.ID) -> Bool) {
        for receiver in receivers.keys { receivers[receiver]?.waiting.removeAll { isUnwanted($0.id) } }
        let dropped = ready.filter { isUnwanted($0.id) }
        ready.removeAll { isUnwanted($0.id) }
        for delivery in dropped { deliveryCompleted(delivery.id) }
        for (id, task) in tasks where isUnwanted(id) { task.cancel() }
    }

    mutating func cancel() {
        for task in tasks.values { task.cancel() }
        self = DeliveryQueue()
    }
}
