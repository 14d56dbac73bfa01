import CivilTime
import Scheduler0API
import WireJSON

/// The Scheduler0 API of one world: what it keeps beside the store, and how the engine learns of its jobs.
final class Scheduler0 {
    let engine: Engine
    private(set) var options: WorldOptions
    let document: APIDocument
    private(set) var quirks: Set<Quirk>
    let differences = Differences()
    /// Advice for the log; the server says each once.
    var hints: [String] = []
    /// Members of the response under way that do not depend on how it ends: the headers of the quotas.
    var headers: [(name: String, value: String)] = []
    let identifiers: Identifiers
    private(set) var timetables: TimetableCache
    let credentials = CredentialCache()
    var quotaCounts = AIQuotaCounts()
    var fewerExecutions = FewerExecutions()
    /// Accounts that have paid for a prompt with a token: see `Quirk.promptsCostNoToken`.
    var tokenSpenders: Set<Int64> = []
    /// For each task, the state change to return next in place of the task: see `Quirk.taskEventsFirst`.
    var taskEvents: [Int64: TaskState] = [:]
    var taskPace = TaskPace.immediate
    var prompts = PromptScript.none
    /// Whether any executor has a script; asking the store at every run would cost too much.
    var hasScripts = false
    var pastRuns = PastRuns()
    /// Those that the store is known to have.
    var listIndexes: Set<ListIndex> = []
    /// Reloads the engine and every API after a backup has replaced the database. Set by the world.
    var reloadWorld: (Database) throws -> Void = { _ in }

    init(engine: Engine, options: WorldOptions, document: APIDocument) throws {
        self.engine = engine
        self.options = options
        self.document = document
        quirks = options.chosenQuirks
        identifiers = Identifiers(seed: options.randomSeed)
        timetables = TimetableCache(quirks: quirks)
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

    /// Takes over what the store says.
    func reload(_ db: Database) throws {
        credentials.forget()
        quotaCounts = AIQuotaCounts()
        pastRuns = PastRuns()
        fewerExecutions = FewerExecutions()
        tokenSpenders = []
        listIndexes = []
        taskEvents = [:]
        taskPace = try engine.value("task_pace", db).map { TaskPace(ControlValues(try JSON.parse($0))) } ?? .immediate
        prompts = try engine.value("prompts", db).map { PromptScript(ControlValues(try JSON.parse($0))) } ?? .none
        hasScripts = try db.count("SELECT COUNT(*) FROM outcome_scripts") > 0
    }

    /// Another level, profile, quirk or way of deliveries, from now on. Whoever changes them plans anew.
    func use(_ options: WorldOptions) {
        self.options = options
        quirks = options.chosenQuirks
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
