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
    static let columns = """
        number, id, name, func, args, kwargs, trigger, next_run, misfire_grace_time, max_instances, coalesce, executor,
        job_store, replaces, state
        """

    init(_ row: Row) {
        func json(_ column: Int) -> JSON? { (row[column] as String?).flatMap(PythonJSON.read) }
        number = row[0]
        id = row[1]
        name = row[2]
        function = row[3]
        args = json(4) ?? []
        kwargs = json(5) ?? [:]
        trigger = row[6]
        nextRun = row[7]
        misfireGraceTime = json(8) ?? .null
        maxInstances = json(9) ?? 1
        coalesces = row[10]
        executor = row[11]
        jobStore = row[12]
        replaces = row[13]
        state = State(rawValue: row[14]) ?? .taken
    }

    static func find(_ id: String, _ db: Database) throws -> FlaskJob? {
        try db.first("SELECT \(columns) FROM flask_jobs WHERE id = ? ORDER BY number LIMIT 1", [id], FlaskJob.init)
    }

    /// Writes the job; a new one gets its number.
    mutating func save(_ db: Database) throws {
        let isNew = number == 0
        let marks = Array(repeating: "?", count: 15).joined(separator: ", ")
        let row = try db.insert(
            "INSERT OR REPLACE INTO flask_jobs (\(Self.columns)) VALUES (\(marks))",
            [
                isNew ? nil as Int64? : number, id, name, function, PythonJSON.text(args), PythonJSON.text(kwargs),
                trigger, nextRun, PythonJSON.text(misfireGraceTime), PythonJSON.text(maxInstances),
                coalesces, executor, jobStore, replaces, state.rawValue,
            ])
        if isNew { number = row }
    }
}
