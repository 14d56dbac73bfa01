import Synchronization

/// A log or a recording that the `LogBudget` can empty.
protocol Clearable: AnyObject, Sendable {
    func clear()
    /// Empties it to free memory. Unlike after `clear`, a log reports the rows as evicted.
    func evictAll()
}

extension Clearable {
    func evictAll() { clear() }
}

/// Limits the memory of all worlds' logs and recordings together. Over the limit, the least recently written ones are
/// emptied, because their tests have probably ended.
final class LogBudget: Sendable {
    /// The maximum number of rows in each log. Zero turns logs and recordings off.
    let maximumRows: Int
    private static let maximumBytes = 96 << 20

    private struct Tenant {
        weak var record: (any Clearable)?
        var bytes: Int
        var lastWrite: Int
    }

    private struct State {
        var tenants: [ObjectIdentifier: Tenant] = [:]
        var bytes = 0
        var writes = 0

        mutating func remove(_ id: ObjectIdentifier) { bytes -= tenants.removeValue(forKey: id)?.bytes ?? 0 }
    }

    private let state = Mutex(State())

    init(maximumRows: Int) { self.maximumRows = maximumRows }

    /// Call this after each write, with the log's new size. It may empty other logs.
    func note(_ record: some Clearable, bytes: Int) {
        let emptied = state.withLock { state -> [any Clearable] in
            let id = ObjectIdentifier(record)
            state.remove(id)
            state.writes += 1
            state.tenants[id] = Tenant(record: record, bytes: bytes, lastWrite: state.writes)
            state.bytes += bytes
            guard state.bytes > Self.maximumBytes else { return [] }
            var emptied: [any Clearable] = []
            // An eighth of the budget is freed at once, so that the logs need not be sorted at every write.
            for (other, tenant) in state.tenants.sorted(by: { $0.value.lastWrite < $1.value.lastWrite })
            where other != id && state.bytes > Self.maximumBytes / 8 * 7 {
                state.remove(other)
                if let record = tenant.record { emptied.append(record) }
            }
            return emptied
        }
        for record in emptied { record.evictAll() }
    }

    /// Stops counting a log that was emptied or deallocated.
    func left(_ record: ObjectIdentifier) { state.withLock { $0.remove(record) } }
}
