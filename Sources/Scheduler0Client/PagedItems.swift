public import Scheduler0API

/// A sequence of all rows of a list, which fetches each page when it is needed.
///
/// Every row that was there at the start and stayed is returned exactly once, even if rows are created or deleted
/// meanwhile. A new row may or may not be returned. This holds unless the column that the list is ordered by changes.
/// If you start at an offset and rows before it may be deleted, order by `id`.
public struct PagedItems<Item: Listed>: AsyncSequence, Sendable {
    public typealias Element = Item
    public typealias Failure = Scheduler0Error

    /// Fetches the page that begins at an offset.
    let page: @Sendable (_ offset: Int64) async throws(Scheduler0Error) -> Page<Item>
    let id: @Sendable (Item) -> Int64
    let start: PageCursor

    public func makeAsyncIterator() -> Iterator { Iterator(list: self, cursor: start) }

    public struct Iterator: AsyncIteratorProtocol {
        let list: PagedItems
        var cursor: PageCursor
        var rows: ArraySlice<Item> = []

        public mutating func next(
            isolation actor: isolated (any Actor)?
        ) async throws(Scheduler0Error) -> Item? {
            while rows.isEmpty, let offset = cursor.offset {
                let page = try await list.page(offset)
                let unseen = try cursor.advance(over: page.items.map(list.id), total: page.total)
                rows = page.items.filter { unseen.contains(list.id($0)) }[...]
            }
            return rows.popFirst()
        }

        public mutating func next() async throws(Scheduler0Error) -> Item? { try await next(isolation: nil) }
    }

    /// Fetches all pages and returns their rows in one array.
    public func collected() async throws(Scheduler0Error) -> [Item] {
        var items: [Item] = []
        var iterator = makeAsyncIterator()
        while let item = try await iterator.next() { items.append(item) }
        return items
    }
}
