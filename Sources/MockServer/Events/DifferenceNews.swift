import MockCore
import WireJSON

/// Makes the rows of `difference` events, and holds each back until the request that caused it has been logged.
struct DifferenceNews {
    /// Whether a request is being handled and has not been logged yet.
    var awaitsRequest = false
    private var pending: [Differences.Entry] = []
    private var totals: [String: (count: Int, first: Int64?)] = [:]

    /// Returns the rows that can be published now.
    mutating func add(_ entries: [Differences.Entry]) -> [JSON] {
        pending += entries.filter { !$0.difference.isReproduced }
        return awaitsRequest ? [] : take(afterRequest: nil)
    }

    mutating func take(afterRequest request: Int64?) -> [JSON] {
        defer { (pending, awaitsRequest) = ([], false) }
        return pending.map { entry in
            let difference = entry.difference
            var total = totals[difference.name] ?? (0, request)
            total.count += entry.count
            totals[difference.name] = total
            return [
                "name": .string(difference.name), "count": .int(Int64(total.count)),
                "sentence": .string(difference.sentence), "instead": .string(difference.instead),
                "first": total.first.map(JSON.int) ?? .null,
            ]
        }
    }

    mutating func forgetCounts() { totals = [:] }
}
