import WireJSON

/// Follows a list through its pages while rows are created and deleted.
///
/// A deletion moves unread rows to earlier offsets, and `total` does not show it if a row was created as well. So pages
/// overlap, and a page counts only if it starts the list or shares a row with the pages before it.
struct ListReader {
    private(set) var pageSize = 100
    private var overlap: Int { max(1, pageSize / 10) }
    /// The reader gives up after this many consecutive pages without a new row.
    private static let idleLimit = 30

    private let name: String
    private var byID: [Int64: JSON] = [:]
    private var idleRequests = 0
    /// The offset of the next page, or nil when the list is complete.
    private(set) var offset: Int? = 0
    private(set) var total = 0

    /// - Parameter name: `projects`, `executors` or `jobs`.
    init(_ name: String) { self.name = name }

    var count: Int { byID.count }

    /// Every row that existed from the first page to the last, and possibly others, in the order of their IDs.
    var rows: [JSON] { byID.sorted { $0.key < $1.key }.map(\.value) }

    /// Halves the pages, and returns false if they cannot get smaller.
    mutating func shrinkPages() -> Bool {
        guard pageSize > 3 else { return false }
        pageSize /= 2
        return true
    }

    /// Takes the `data` of the page at ``offset``.
    mutating func add(_ page: JSON) throws(CommandFailure) {
        guard let start = offset else { return }
        let rows = page.rows(name)
        let known = count
        let earlierTotal = total
        total = try total(of: page, at: start)
        guard rows.allSatisfy({ $0["id"]?.intValue != nil }) else {
            throw .cannotStart("the page of \(name) at offset \(start) has a row without an id")
        }
        if start == 0 || rows.contains(where: { byID[$0.number("id")] != nil }) {
            for row in rows { byID[row.number("id")] = row }
            let isLast = rows.count < pageSize && start + rows.count >= total
            offset = isLast ? nil : start + max(rows.count - overlap, rows.count / 2)
        } else {
            offset = max(0, start - max(pageSize / 2, earlierTotal - total))
        }
        idleRequests = count > known ? 0 : idleRequests + 1
        guard offset == nil ? count >= total : idleRequests < Self.idleLimit else {
            throw .cannotStart(
                "the server counts \(total) \(name), but its pages gave \(count) and do not join up; "
                    + "if the list is changing quickly, try again")
        }
    }

    private func total(of page: JSON, at start: Int) throws(CommandFailure) -> Int {
        if let total = page["total"]?.intValue, (0...1 << 32).contains(total) { return Int(total) }
        // The real server leaves out zero values in some lists.
        let isEmptyList = page["total"] == nil && byID.isEmpty && page.rows(name).isEmpty
        guard isEmptyList, name == "executors" || page["limit"] != nil else {
            throw .cannotStart("the page of \(name) at offset \(start) has no valid total, so rows may be missing")
        }
        return 0
    }
}
