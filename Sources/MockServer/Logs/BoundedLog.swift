import NIOCore
import Synchronization

protocol LogRow: Sendable {
    /// The log sets this when the row is appended.
    var id: Int64 { get set }
    /// An estimate of the memory that the row uses.
    var bytes: Int { get }
}

/// A position in a log: the ID of the last row before it, and the number of rows before it.
struct LogPosition {
    fileprivate(set) var id: Int64 = 0
    fileprivate var count = 0
}

/// Keeps the newest requests or webhooks of one world in memory, and evicts the oldest. IDs are never reused.
///
/// The log has its own lock, so appending a row needs no turn of the world's actor.
final class BoundedLog<Row: LogRow>: Clearable {
    static var maximumBytes: Int { 32 << 20 }

    private struct Contents {
        var rows = OrderedRows<Row>()
        var bytes = 0
        var lastID: Int64 = 0
        var writeCount = 0
        /// Caches the masked text of the rows that have been searched, by row ID.
        var searchEntries: [Int64: SearchEntry] = [:]
        /// Whether a long poll has found too few rows and must be woken for the next one.
        var isAwaited = false
        /// The number of rows that were evicted since the log was last cleared, and the ID of the newest.
        var evicted: (count: Int, lastID: Int64) = (0, 0)
        /// The rows before it are hidden from every read.
        var start = LogPosition()

        mutating func insert(_ row: Row) {
            lastID = max(lastID, row.id)
            writeCount += 1
            rows.insert(row)
        }

        mutating func evictOldest() {
            let row = rows.removeFirst()
            bytes -= row.bytes
            searchEntries[row.id] = nil
            evicted = (evicted.count + 1, max(evicted.lastID, row.id))
        }
    }

    private let contents = Mutex(Contents())
    /// The logs of all worlds share this budget.
    private let budget: LogBudget

    init(in budget: LogBudget) { self.budget = budget }

    deinit { budget.left(ObjectIdentifier(self)) }

    /// Returns the new row's ID, and whether a long poll is waiting for a row.
    ///
    /// - Parameter id: By default the next number. Rows stay in the order of their IDs.
    func append(_ row: @autoclosure () -> Row, id: Int64? = nil) -> (id: Int64, isAwaited: Bool) {
        guard budget.maximumRows > 0 else { return (0, false) }
        var row = row()
        let (number, isAwaited, bytes) = contents.withLock { contents in
            row.id = id ?? contents.lastID + 1
            contents.insert(row)
            contents.bytes += row.bytes
            while contents.rows.count > budget.maximumRows
                || contents.bytes > Self.maximumBytes && contents.rows.count > 1
            {
                contents.evictOldest()
            }
            defer { contents.isAwaited = false }
            return (row.id, contents.isAwaited, contents.bytes)
        }
        budget.note(self, bytes: bytes)
        return (number, isAwaited)
    }

    /// `change` must keep a row's ID and size.
    func changeAll(_ change: (inout Row) -> Void) {
        contents.withLock { contents in
            let rows = contents.rows.sorted()
            contents.rows = OrderedRows()
            for var row in rows {
                change(&row)
                contents.rows.insert(row)
            }
        }
    }

    /// Removes all rows, but does not restart the IDs.
    func clear() {
        contents.withLock { contents in
            contents.rows = OrderedRows()
            contents.searchEntries = [:]
            contents.bytes = 0
            contents.evicted = (0, 0)
            contents.start = LogPosition()
        }
        budget.left(ObjectIdentifier(self))
    }

    /// Hides the rows before a position, by default all, and shows the later ones. Returns the previous position.
    func start(at position: LogPosition?) -> LogPosition {
        contents.withLock { contents in
            let end = LogPosition(id: contents.lastID, count: contents.evicted.count + contents.rows.count)
            return exchange(&contents.start, with: position ?? end)
        }
    }

    func evictAll() {
        contents.withLock { contents in
            while contents.rows.count > 0 { contents.evictOldest() }
            contents.rows = OrderedRows()
            contents.searchEntries = [:]
        }
        budget.left(ObjectIdentifier(self))
    }

    // MARK: Reading

    var all: [Row] {
        contents.withLock { contents in Array(contents.rows.sorted().drop { $0.id <= contents.start.id }) }
    }

    /// The number of rows that were ever written.
    var writeCount: Int { contents.withLock { $0.writeCount } }

    /// Makes the entry at a row's first search, outside the lock, and keeps it as long as the row.
    func searchEntry(of row: Row) -> SearchEntry where Row: SearchableRow {
        if let entry = contents.withLock({ $0.searchEntries[row.id] }) { return entry }
        let entry = row.makeSearchEntry()
        contents.withLock { contents in
            if let oldest = contents.rows.firstID, oldest <= row.id { contents.searchEntries[row.id] = entry }
        }
        return entry
    }

    /// How many rows were evicted; 0 if none of them came after the one with this ID.
    func evicted(since id: Int64) -> Int {
        contents.withLock { $0.evicted.lastID > max(id, $0.start.id) ? max(1, $0.evicted.count - $0.start.count) : 0 }
    }

    func find(_ id: Int64) -> Row? { contents.withLock { id > $0.start.id ? $0.rows.find(id) : nil } }

    /// Returns a page of rows, oldest first, and the number that match. If that is less than `atLeast`, the next
    /// `append` reports that a long poll is waiting.
    func page(
        since: Int64?, limit: Int, atLeast: Int, where matches: (Row) -> Bool
    ) -> (total: Int, rows: [Row]) {
        contents.withLock { contents in
            var total = 0
            var rows: [Row] = []
            let lastSkipped = max(since ?? 0, contents.start.id)
            func take(_ row: Row) {
                guard row.id > lastSkipped, matches(row) else { return }
                total += 1
                if rows.count < limit { rows.append(row) }
            }
            if since == nil {
                for row in contents.rows.sorted().reversed() { take(row) }
                rows.reverse()
            } else {
                for row in contents.rows.sorted() { take(row) }
            }
            if total < atLeast { contents.isAwaited = true }
            return (total, rows)
        }
    }
}
