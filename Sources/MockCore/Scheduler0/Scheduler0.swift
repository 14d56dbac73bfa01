import CivilTime
import WireJSON

/// The Scheduler0 API of one world. It holds the API's caches, and registers its jobs and timers with the engine.
final class Scheduler0 {
    let engine: Engine
    private(set) var options: WorldOptions
    let document: APIDocument
    let shared: SharedState
    var quirks: Set<Quirk> { shared.quirks }
    var differences: Differences { shared.differences }
    var identifiers: Identifiers { shared.identifiers }
    /// The rate-limit headers of the current request, which are added to its response whatever the status.
    var headers: Headers = []
    var timetables: TimetableCache
    let credentials = CredentialCache()
    var quotaCounts = AIQuotaCounts()
    var quirkState = QuirkState()
    var taskPace = TaskPace.immediate
    var prompts = PromptScript.none
    /// Whether any executor has scripted outcomes. It is cached, because a query at every run would be too slow.
    var hasScripts = false
    /// The probable mistakes in the seed that was loaded last.
    var seedWarnings: [String] = []
    var pastRuns = PastRuns()
    var workerNotices = WorkerNotices()
    /// The list indexes that are known to exist in the store.
    var listIndexes: Set<ListIndex> = []
    /// Replaces the database with a backup, and reloads the engine and every API. Set by the world.
    var restoreWorld: (_ backup: Database, _ db: Database) throws -> Void = { _, _ in }

    init(engine: Engine, shared: SharedState, options: WorldOptions, document: APIDocument) throws {
        self.engine = engine
        self.options = options
        self.document = document
        self.shared = shared
        timetables = TimetableCache(quirks: shared.quirks)
        engine.add { [unowned self] db in JobRuns(api: self, db: db) }
        engine.onTimer(TaskQueue.timer) { [unowned self] task, db in
            try TaskQueue(api: self, db: db).advance(task: task)
        }
        engine.onTimer(JobEnds.timer) { [unowned self] job, db in
            try self.engine.transaction(db) { try JobEnds(api: self, db: db).ring(job: job) }
        }
        for timer in Housekeeping.allCases {
            engine.onTimer(timer.rawValue) { [unowned self] subject, db in
                try self.engine.transaction(db) { try timer.ring(subject, api: self, db: db) }
            }
        }
    }

    /// Initialises an empty store before a seed is loaded.
    func start(_ db: Database) throws {
        credentials.forget()
        try engine.keep("secret_key_number", 0, db)
        try engine.keep("raft_index", 1, db)
    }

    /// Reloads cached state from the database.
    func reload(_ db: Database) throws {
        credentials.forget()
        quotaCounts = AIQuotaCounts()
        pastRuns = PastRuns()
        quirkState = QuirkState()
        workerNotices = WorkerNotices()
        listIndexes = []
        taskPace = try engine.value("task_pace", db).map { TaskPace(ControlValues(try JSON.parse($0))) } ?? .immediate
        prompts = try engine.value("prompts", db).map { PromptScript(ControlValues(try JSON.parse($0))) } ?? .none
        hasScripts = try db.count("SELECT COUNT(*) FROM outcome_scripts") > 0
    }

    /// Applies new options. The caller must replan the jobs if the quirks have changed.
    func use(_ options: WorldOptions) {
        self.options = options
        timetables = TimetableCache(quirks: quirks)
    }

    // MARK: The stubbed Raft log, whose index counts writes

    func raftIndex(_ db: Database) throws -> Int64 {
        try engine.number("raft_index", db)
    }

    func countWrite(_ db: Database) throws {
        try engine.increment("raft_index", db)
    }
}
