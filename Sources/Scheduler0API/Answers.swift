/// A resource that the API lists in pages.
public protocol Listed: Codable, Hashable, Sendable {
    /// The name of the JSON field that holds the rows of a page, such as `jobs`.
    static var listName: String { get }
}

/// One page of a list. Its JSON has the fields `total`, `offset` and `limit`, and the rows under ``Listed/listName``.
public struct Page<Item: Listed>: Codable, Hashable, Sendable {
    /// The number of matching rows on all pages together.
    public var total: Int64
    public var offset: Int64
    public var limit: Int64
    public var items: [Item]

    public init(total: Int64 = 0, offset: Int64 = 0, limit: Int64 = 0, items: [Item] = []) {
        self.total = total
        self.offset = offset
        self.limit = limit
        self.items = items
    }

    private struct Key: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }
        init(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { nil }
    }

    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: Key.self)
        total = try container.decode(Int64.self, forKey: Key(stringValue: "total"))
        offset = try container.decode(Int64.self, forKey: Key(stringValue: "offset"))
        limit = try container.decode(Int64.self, forKey: Key(stringValue: "limit"))
        let listKey = Key(stringValue: Item.listName)
        let rows = try container.decodeIfPresent([Item].self, forKey: listKey)
        items = rows ?? []

        // The real server omits an empty list or writes null (server-behaviour 4.1 and 7), so the other fields have to
        // tell an empty page from a response of another shape.
        let fields = Set(container.allKeys.map(\.stringValue))
        let isAnotherObject = !fields.isEmpty && fields.isDisjoint(with: ["total", "offset", "limit", Item.listName])
        let promisesRows = offset >= 0 && offset < total
        if rows == nil, promisesRows || isAnotherObject {
            throw DecodingError.keyNotFound(
                listKey, .init(codingPath: decoder.codingPath, debugDescription: "The page's rows are missing."))
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: Key.self)
        try container.encode(total, forKey: Key(stringValue: "total"))
        try container.encode(offset, forKey: Key(stringValue: "offset"))
        try container.encode(limit, forKey: Key(stringValue: "limit"))
        try container.encode(items, forKey: Key(stringValue: Item.listName))
    }
}

extension Credential: Listed { public static let listName = "credentials" }
extension Project: Listed { public static let listName = "projects" }
extension Executor: Listed { public static let listName = "executors" }
extension Job: Listed { public static let listName = "jobs" }
extension Execution: Listed { public static let listName = "executions" }
extension PromptLogEntry: Listed { public static let listName = "requests" }

/// A response that contains only a message about what the server did.
public struct Acknowledgement: Codable, Hashable, Sendable {
    public var message: String

    public init(message: String = "") {
        self.message = message
    }
}

/// The body of a request that deletes a resource.
public struct Deletion: Codable, Hashable, Sendable {
    /// The name of the person or program that deletes the resource.
    public var deletedBy: String

    public init(deletedBy: String) {
        self.deletedBy = deletedBy
    }
}
