import CivilTime
import WireJSON

/// The Scheduler0 API of one world: what it keeps beside the store, and how the engine learns of its jobs.
final class Scheduler0 {
    let engine: Engine
    private(set) var options: WorldOptions
    let document: APIDocument
    let shared: SharedState
    var quirks: Set<Quirk> { shared.quirks }
    var differences: Differences { shared.differences }
    var identifiers: Identifiers { shared.identifiers }
    /// Members of the response under way that do not depend on how it ends: the headers of the quotas.
    var headers: Headers = []
    var timetables: TimetableCache
    let credentials = CredentialCache()
    var quotaCounts = AIQuotaCounts()
    var quirkState = QuirkState()
    var taskPace = TaskPace.immediate
    var prompts = PromptScript.none
    /// Whether any executor has a script; asking the store at every run would cost too much.
    var hasScripts = false
    /// What is probably a mistake in the seed that was loaded last.
    var seedWarnings: [String] = []
    var pastRuns = PastRuns()
    /// Those that the store is known to have.
    var listIndexes: Set<ListIndex> = []
    /// Reloads the engine and every API after a backup has replaced the database. Set by the world.
    var reloadWorld: (Database) throws -> Void = { _ in }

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
        for timer in Housekeeping.allCases {
            engine.onTimer(timer.rawValue) { [unowned self] subject, db in
                try self.engine.transaction(db) { try timer.ring(subject, api: self, db: db) }
            }
        }
    }

    /// What an empty store has to know before a seed is read.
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
        listIndexes = []
        taskPace = try engine.value("task_pace", db).map { TaskPace(ControlValues(try JSON.parse($0))) } ?? .immediate
        prompts = try engine.value("prompts", db).map { PromptScript(ControlValues(try JSON.parse($0))) } ?? .none
        hasScripts = try db.count("SELECT COUNT(*) FROM outcome_scripts") > 0
    }

    /// Another level, profile, quirk or way of deliveries, from now on. Whoever changes them plans anew.
    func use(_ options: WorldOptions) {
        self.options = options
        timetables = TimetableCache(quirks: quirks)
    }

    // MARK: The stub of a one-node cluster: every write is an entry of its log

    func raftIndex(_ db: Database) throws -> Int64 {
        try engine.number("raft_index", db)
    }

    func countWrite(_ db: Database) throws {
        try engine.increment("raft_index", db)
    }
}
