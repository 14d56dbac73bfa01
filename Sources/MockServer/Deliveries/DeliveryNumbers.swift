import MockCore

/// Assigns the IDs of the delivery log. They follow the order in which webhooks start, because the order in which
/// receivers respond is not reproducible.
struct DeliveryNumbers {
    private(set) var last: Int64
    private var launched: [Delivery.ID: Int64] = [:]
    private var open: Set<Int64> = []

    init(after last: Int64) { self.last = last }

    /// The lowest number whose delivery is still under way.
    var firstOpen: Int64? { open.min() }

    /// Returns a new number, which stays open until its delivery has ended.
    mutating func next() -> Int64 {
        last += 1
        open.insert(last)
        return last
    }

    mutating func close(_ number: Int64) { open.remove(number) }

    mutating func launch(_ deliveries: [Delivery]) {
        for delivery in deliveries { launched[delivery.id] = next() }
    }

    /// Closes the number of a launched delivery, and returns it.
    mutating func finish(_ id: Delivery.ID) -> Int64? { launched.removeValue(forKey: id).flatMap { open.remove($0) } }

    mutating func drop(where isUnwanted: (Delivery.ID) -> Bool) {
        for id in launched.keys where isUnwanted(id) { _ = finish(id) }
    }
}
