/// The position in a list whose rows shift between requests, because the API pages by offset.
///
/// Each page is requested so that it begins with the last row of the previous page. If a page has no known row,
/// deletions have moved unread rows to earlier offsets, and the cursor goes back for them. Comparing `total` would miss
/// such deletions if rows were also created.
struct PageCursor: Sendable {
    /// How often the cursor may go back without finding a new row.
    private static let missLimit = 20

    /// The offset of the next page, or nil at the end of the list.
    private(set) var offset: Int64?
    private let firstOffset: Int64
    private let idOrder: SortDirection?
    private var firstID: Int64?
    private var seen: Set<Int64> = []
    private var expectsKnownRow = false
    private var previousTotal: Int64 = 0
    private var misses = 0

    /// - Parameter idOrder: The direction, if the list is ordered by ID.
    init(offset: Int64?, idOrder: SortDirection? = nil) {
        firstOffset = offset ?? 0
        self.offset = firstOffset
        self.idOrder = firstOffset > 0 ? idOrder : nil
    }

    /// Raises a limit of 1 to 2, because a page needs room for the overlapping row and a new one.
    static func pageSize(_ limit: Int64?) -> Int64? { limit == 1 ? 2 : limit }

    /// Moves past the page that was read at ``offset``, and returns the IDs of its rows that the caller has not seen.
    mutating func advance(over ids: [Int64], total: Int64) throws(Scheduler0Error) -> Set<Int64> {
        guard let start = offset else { return [] }
        let (count, total) = (Int64(ids.count), max(total, 0))
        defer { previousTotal = total }
        if expectsKnownRow, start > lowestOffset, !ids.contains(where: isPassed) {
            try goBack(from: start, deleted: previousTotal - total, pageSize: count)
            return []
        }
        firstID = firstID ?? ids.first
        let unseen = Set(ids.filter { !isPassed($0) })
        seen.formUnion(unseen)
        if !unseen.isEmpty { misses = 0 }
        expectsKnownRow = count > 1
        let isLast = count == 0 || start >= total - count
        offset = isLast ? nil : start + max(count - 1, 1)
        return unseen
    }

    /// The lowest offset to which the cursor may go back. It may go before the caller's offset only if the list is
    /// ordered by ID, because otherwise it cannot tell the rows that the caller skipped from unread rows that moved.
    private var lowestOffset: Int64 { idOrder == nil ? firstOffset : 0 }

    private func isPassed(_ id: Int64) -> Bool {
        if seen.contains(id) { return true }
        guard let idOrder, let firstID else { return false }
        return idOrder == .ascending ? id < firstID : id > firstID
    }

    private mutating func goBack(from start: Int64, deleted: Int64, pageSize: Int64) throws(Scheduler0Error) {
        guard misses < Self.missLimit else {
            throw .undecodable(
                status: 200, reason: "the pages do not join up", body: "the list keeps changing near offset \(start)")
        }
        let distance = misses == 0 && deleted > 0 ? deleted : max(pageSize, 1) << misses
        offset = max(start - distance, lowestOffset)
        misses += 1
    }
}
