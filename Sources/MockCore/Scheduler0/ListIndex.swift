/// The index behind an order or a filter of a list: its table, and the columns that come after its account.
///
/// It is made when the order is first asked for, and stays. Every index is paid for at each write and by each new world,
/// and most worlds are never asked for most orders.
struct ListIndex: Hashable {
    let table: String
    let columns: [String]
    /// Which rows it holds: those the list shows.
    let live: String?

    private init(_ table: String, _ columns: [String], live: String? = "date_deleted IS NULL") {
        self.table = table
        self.columns = columns
        self.live = live
    }

    static func projects(by column: String) -> ListIndex { ListIndex("projects", [column]) }

    static func executors(by column: String) -> ListIndex { ListIndex("executors", [column]) }

    static func jobs(by column: String) -> ListIndex { ListIndex("jobs", [column]) }

    static func credentials(by column: String) -> ListIndex {
        ListIndex("credentials", [column], live: "date_deleted IS NULL AND archived = 0")
    }

    static let jobsOfProject = ListIndex("jobs", ["project_id", "date_created"])

    /// Nil where the table has the index from the start (`Scheduler0Tables`).
    static func executions(by column: String) -> ListIndex? {
        column == "date_created" ? nil : ListIndex("executions", [column], live: nil)
    }

    static let executionsOfJob = ListIndex("executions", ["job_id", "date_created"], live: nil)
    static let executionsOfState = ListIndex("executions", ["state", "date_created"], live: nil)

    /// So few rows are sorted in some microseconds.
    private static let fewRows: Int64 = 200

    /// Does nothing when the index is there, nor for a few rows in memory: a world that has an index of its own needs a
    /// connection of its own (see `Connections`).
    func make(_ request: Request) throws {
        let db = request.db
        guard !request.api.listIndexes.contains(self) else { return }
        let mostRows = "SELECT (SELECT MAX(id) FROM \(table)) - (SELECT MIN(id) FROM \(table))"
        guard try !db.isInMemory || db.count(mostRows) >= Self.fewRows else { return }
        try db.run(sql)
        // A transaction may still be rolled back.
        if request.call.method == "GET" { request.api.listIndexes.insert(self) }
    }

    private var sql: String {
        let ordered = columns.filter { $0 != "account_id" && $0 != "id" } + ["id"]
        let name = (ordered.count > 1 ? ordered.dropLast() : ordered[...]).joined(separator: "_")
        let key = (["account_id"] + ordered).joined(separator: ", ")
        let condition = live.map { " WHERE \($0)" } ?? ""
        return "CREATE INDEX IF NOT EXISTS \(Schema.optionalIndexes)\(table)_by_\(name) ON \(table)(\(key))\(condition)"
    }
}
