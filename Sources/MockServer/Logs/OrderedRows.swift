import HeapModule
import NIOCore

/// Rows in the order of their IDs, which may be added in any order.
///
/// Webhooks are numbered when they start and logged when they end, so a row can belong far from the end. Such rows wait
/// in a heap until the next read, and adding one moves no other.
struct OrderedRows<Row: LogRow> {
    private struct Late: Comparable {
        let row: Row

        static func < (left: Late, right: Late) -> Bool { left.row.id < right.row.id }
        static func == (left: Late, right: Late) -> Bool { left.row.id == right.row.id }
    }

    private var ordered = CircularBuffer<Row>(initialCapacity: 1)
    /// Each of these precedes the last of `ordered`.
    private var late = Heap<Late>()

    var count: Int { ordered.count + late.count }
    var firstID: Int64? { ordered.first.map { min($0.id, late.min?.row.id ?? .max) } }

    mutating func insert(_ row: Row) {
        if let last = ordered.last, last.id > row.id { late.insert(Late(row: row)) } else { ordered.append(row) }
    }

    mutating func removeFirst() -> Row {
        if let first = late.min, first.row.id == firstID { return late.removeMin().row }
        return ordered.removeFirst()
    }

    mutating func find(_ id: Int64) -> Row? {
        let rows = sorted()
        var (low, high) = (0, rows.count)
        while low < high {
            let middle = (low + high) / 2
            if rows[offset: middle].id < id { low = middle + 1 } else { high = middle }
        }
        return low < rows.count && rows[offset: low].id == id ? rows[offset: low] : nil
    }

    /// Moves the late rows to their positions, and returns all.
    mutating func sorted() -> CircularBuffer<Row> {
        guard let first = late.min?.row.id else { return ordered }
        var tail = late.unordered.map(\.row)
        late = Heap()
        while let last = ordered.last, last.id > first { tail.append(ordered.removeLast()) }
        ordered.append(contentsOf: tail.sorted { $0.id < $1.id })
        return ordered
    }
}
