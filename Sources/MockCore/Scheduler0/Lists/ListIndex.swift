/// An index for one order or filter of a list. Its key is the account, then `columns`, then the ID.
///
/// It is created on first use, because every index slows down writes and new worlds, and most worlds use few orders.
struct ListIndex: Hashable {
    let table: String
    let columns: [String]
    /// The SQL condition that limits the index to the rows that the list shows.
    let live: String?
    /// The terms of an order that `columns` and the ID cannot give, in SQL.
    private var order: String?

    private init(_ table: String, _ columns: [String], live: String? = "date_deleted IS NULL") {
        self.table = table
        self.columns = columns
        self.live = live
    }

    static func projects(by column: String) -> ListIndex { ListIndex("projects", [column]) }

    static func executors(by column: String) -> ListIndex { ListIndex("executors", [column]) }

    static func jobs(by column: String) -> ListIndex { ListIndex("jobs", [column]) }

    /// This index has the deleted jobs too.
    static func allJobs(by column: String) -> ListIndex { ListIndex("jobs", [column], live: nil) }

    static func credentials(by column: String) -> ListIndex {
        ListIndex("credentials", [column], live: "date_deleted IS NULL AND archived = 0")
    }

    static let jobsOfProject = ListIndex("jobs", ["project_id", "date_created"])

    /// Returns nil for the default order, whose index is part of `Scheduler0Tables`.
    static func executions(by column: String) -> ListIndex? {
        column == "date_created" ? nil : ListIndex("executions", [column], live: nil)
    }

    static let executionsOfJob = ListIndex("executions", ["job_id", "date_created"], live: nil)
    static let executionsOfRun = ListIndex("executions", ["job_id", "unique_id", "last_execution"], live: nil)
    static let executionsOfState = ListIndex("executions", ["state", "date_created"], live: nil)

    /// The same list in an order that a quirk has changed.
    func ordered(by terms: String) -> ListIndex {
        var index = self
        index.order = terms
        return index
    }

    /// Fewer rows than this are sorted in microseconds without an index.
    private static let fewRows: Int64 = 200

    func make(_ request: Request) throws {
        guard !request.api.listIndexes.contains(self), try make(request.db) else { return }
        // The index is remembered only for a GET. Other methods run in a transaction, whose rollback would remove it.
        if request.call.method == "GET" { request.api.listIndexes.insert(self) }
    }

    /// Creates the index if it is missing. A small table in memory gets none, because a world with its own index needs
    /// its own connection (see `Connections`). The result is then false.
    @discardableResult
    func make(_ db: Database) throws -> Bool {
        let idRangeQuery = "SELECT (SELECT MAX(id) FROM \(table)) - (SELECT MIN(id) FROM \(table))"
        guard try !db.isInMemory || db.count(idRangeQuery) >= Self.fewRows else { return false }
        try db.run(sql)
        return true
    }

    private var sql: String {
        let ordered = columns.filter { $0 != "account_id" && $0 != "id" } + ["id"]
        var name = (ordered.count > 1 ? ordered.dropLast() : ordered[...]).joined(separator: "_")
        if let order { name = order.split { !$0.isLetter && !$0.isNumber }.joined(separator: "_") }
        if table == "jobs", live == nil { name += "_with_deleted" }
        let key = "account_id, \(order ?? ordered.joined(separator: ", "))"
        let condition = live.map { " WHERE \($0)" } ?? ""
        return "CREATE INDEX IF NOT EXISTS \(Schema.optionalIndexes)\(table)_by_\(name) ON \(table)(\(key))\(condition)"
    }
}
