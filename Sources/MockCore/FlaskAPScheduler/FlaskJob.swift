import APSchedulerTriggers
import WireJSON

/// A job as it is stored.
struct FlaskJob {
    enum State: String, CaseIterable {
        /// The job is in the scheduler's job store.
        case taken
        /// The job was added while the scheduler was stopped, and is scheduled when the scheduler starts.
        case pending
        /// The job is pending, but the client has set its next run, so starting the scheduler does not compute one.
        case planned
    }

    var number: Int64 = 0
    var id: String
    var name: String
    /// A reference such as `tasks:tea`. A function that has none is named after its job, as in `:tea`.
    var function: String
    var args: JSON
    var kwargs: JSON
    /// The trigger's canonical parameters as JSON.
    var trigger: String
    /// The next run in the API's format, such as `2031-01-01T00:00:30+00:00`.
    var nextRun: String?
    /// How many seconds late a run may begin, or null for no limit.
    var misfireGraceTime: JSON
    var maxInstances: JSON
    var coalesces: Bool
    var executor: String
    var jobStore: String
    /// The option `replace_existing`: whether the job replaces one with the same ID when it enters the job store.
    var replaces: Bool
    var state: State
}

extension FlaskJob {
    private enum Column: Int, SelectedColumn {
        case number, id, name, `func`, args, kwargs, trigger, nextRun, misfireGraceTime, maxInstances, coalesce
        case executor, jobStore, replaces, state
    }

    static let columns = Column.list

    init(_ row: Row) {
        let row = row.named(Column.self)
        func json(_ column: Column) -> JSON? { (row[column] as String?).flatMap(PythonJSON.read) }
        number = row[.number]
        id = row[.id]
        name = row[.name]
        function = row[.func]
        args = json(.args) ?? []
        kwargs = json(.kwargs) ?? [:]
        trigger = row[.trigger]
        nextRun = row[.nextRun]
        misfireGraceTime = json(.misfireGraceTime) ?? .null
        maxInstances = json(.maxInstances) ?? 1
        coalesces = row[.coalesce]
        executor = row[.executor]
        jobStore = row[.jobStore]
        replaces = row[.replaces]
        state = State(rawValue: row[.state]) ?? .taken
    }

    /// The library lists null for a lambda, a partial or a nested function, which cannot be imported.
    var listedFunction: JSON { function == ":\(id)" ? .null : .string(function) }

    static func find(number: Int64, _ db: Database) throws -> FlaskJob? {
        try db.first("SELECT \(columns) FROM flask_jobs WHERE number = ?", [number], FlaskJob.init)
    }

    /// Writes the job; a new one gets its number.
    mutating func save(_ db: Database) throws {
        let isNew = number == 0
        let marks = Column.allCases.map { _ in "?" }.joined(separator: ", ")
        let row = try db.insert(
            "INSERT OR REPLACE INTO flask_jobs (\(Self.columns)) VALUES (\(marks))",
            SQLArguments(Column.allCases.map(value)))
        if isNew { number = row }
    }

    private func value(of column: Column) -> any StoredValue {
        switch column {
        case .number: number == 0 ? nil as Int64? : number
        case .id: id
        case .name: name
        case .func: function
        case .args: PythonJSON.text(args)
        case .kwargs: PythonJSON.text(kwargs)
        case .trigger: trigger
        case .nextRun: nextRun
        case .misfireGraceTime: PythonJSON.text(misfireGraceTime)
        case .maxInstances: PythonJSON.text(maxInstances)
        case .coalesce: coalesces
        case .executor: executor
        case .jobStore: jobStore
        case .replaces: replaces
        case .state: state.rawValue
        }
    }
}
