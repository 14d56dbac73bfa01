import Synchronization

/// A log that can be asked to make room.
protocol Clearable: AnyObject, Sendable {
    func clear()
    /// As `clear`, but nobody has asked for it.
    func evictAll()
}

extension Clearable {
    func evictAll() { clear() }
}

/// The memory that the logs of all worlds share. When it is used up, those that were written to longest ago are emptied:
/// the tests they belong to are over.
final class LogBudget: Sendable {
    /// In each log; with none at all nothing is written down.
    let mostRows: Int
    private static let mostBytes = 96 << 20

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

    init(mostRows: Int) { self.mostRows = mostRows }

    /// To be called after a write; the log holds `bytes` now.
    func note(_ record: some Clearable, bytes: Int) {
        let emptied = state.withLock { state -> [any Clearable] in
            let id = ObjectIdentifier(record)
            state.remove(id)
            state.writes += 1
            state.tenants[id] = Tenant(record: record, bytes: bytes, lastWrite: state.writes)
            state.bytes += bytes
            guard state.bytes > Self.mostBytes else { return [] }
            var emptied: [any Clearable] = []
            // An eighth at once: to look through all at each write would cost more than to write.
            for (other, tenant) in state.tenants.sorted(by: { $0.value.lastWrite < $1.value.lastWrite })
            where other != id && state.bytes > Self.mostBytes / 8 * 7 {
                state.remove(other)
                if let record = tenant.record { emptied.append(record) }
            }
            return emptied
        }
        for record in emptied { record.evictAll() }
    }

    /// The log is empty, or gone.
    func left(_ record: ObjectIdentifier) { state.withLock { $0.remove(record) } }
}
