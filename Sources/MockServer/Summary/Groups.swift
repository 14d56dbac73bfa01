/// Counts the items that have the same description, in the order of their first appearance.
struct Groups<Item> {
    private(set) var all: [(name: String, count: Int, first: Item, last: Item)] = []
    private var indices: [String: Int] = [:]

    mutating func add(_ item: Item, to name: String, count: Int = 1) {
        if let index = indices[name] {
            all[index].count += count
            all[index].last = item
        } else {
            indices[name] = all.count
            all.append((name, count, item, item))
        }
    }
}
