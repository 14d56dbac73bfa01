import CivilTime
import Scheduler0API
import WireJSON

/// Handles `/async-tasks/{requestId}`, and adds tasks to the queue. Read in source: server-behaviour 5.
enum AsyncTasks {
    static let handlers: [String: Handler] = ["getAsyncTask": get]

    static let createJob = "create_job"
    static let backup = "backup-database"
    static let restore = "restore-database"
    static let services = [createJob, backup, restore]

    /// The request waits until the task has ended. Documented: product decisions, Async task.
    private static func get(_ request: Request) throws -> any HandlerReturn {
        guard var task = try StoredTask.find(request.parameters["requestId"] ?? "", request.db),
            try mayRead(task, request)
        else { throw Problem.taskUnknown }
        if task.service == createJob { request.api.meets(.tasksEchoJobs) }
        if task.state.hasEnded, request.now >= (task.dateModified ?? task.dateCreated) + .seconds(1) {
            request.api.quirkState.taskEvents[task.id] = nil
        }
        if task.state.hasEnded,
            request.api.engine.triggerFault(UnfinishedTaskFault.self, [.task: [.string(task.service)]]) != nil
        {
            // This read stands for the event of state 1, and the later one is still to come.
            if request.api.quirkState.taskEvents[task.id] != nil {
                request.api.quirkState.taskEvents[task.id] = .success
            }
            (task.state, task.output) = (.inProgress, "")
            return HTTPResponse.success(task.json)
        }
        // A GET that had to wait returns the state change without output. Measured: observed 1 (M1).
        if let state = request.api.quirkState.taskEvents[task.id], state == .inProgress || state == task.state {
            request.api.quirkState.taskEvents[task.id] = state == .inProgress ? .success : nil
            request.api.meets(.taskEventsFirst)
            if state == .success { reveal(task, request) }
            return HTTPResponse.success(task.event(state))
        }
        if task.state == .success { reveal(task, request) }
        let response = HTTPResponse.success(task.json)
        return task.state.hasEnded
            ? response : HandlerResult.wait(Wait(bound: try bound(task, request), meanwhile: response))
    }

    private static func reveal(_ task: StoredTask, _ request: Request) {
        request.api.quirkState.unlistedJobs.reveal(task: task.id, account: task.accountID)
    }

    /// A GET waits up to 30 s for a task that progresses by itself. If only the test can move the task (a manual pace,
    /// a delay on a frozen clock, or a stuck task), it waits one second, so that the test can see states 0 and 1.
    private static func bound(_ task: StoredTask, _ request: Request) throws -> Span {
        let api = request.api
        let isPlanned = try Timers(engine: api.engine, db: request.db).isSet(TaskQueue.timer, subject: task.id)
        return isPlanned && (api.taskPace == .immediate || !api.engine.clock.isFrozen) ? .seconds(30) : .seconds(1)
    }

    /// An account may read its own tasks. The operator and admin keys may also read the cluster's, which belong to
    /// account 1; the real server allows that only with account 1's header.
    /// Read in source: server-behaviour 12, task ownership.
    private static func mayRead(_ task: StoredTask, _ request: Request) throws -> Bool {
        let account = try request.accountID
        let isOwn = task.accountID == account
        guard isOwn || task.accountID == Accounts.systemID && request.caller.mayNameAnyAccount else { return false }
        if task.service == createJob || account == Accounts.systemID { return true }
        let hides = "the real server returns 404, because the task belongs to account 1"
        return !request.api.meets(.backupsBelongToSystem, hides) || isOwn
    }

    /// Stores a task and returns its request ID. A task with an `output` is stored as already completed.
    static func enqueue(
        service: String, input: JSON, output: JSON? = nil, account: Int64, _ request: Request
    ) throws -> String {
        let api = request.api
        let number = try request.api.engine.lastID(of: "tasks", request.db) + 1
        let requestID =
            service == restore
            ? api.identifiers.restoreID(number, input: input.text) : api.identifiers.requestID(number)
        let isDone = output != nil
        let id = try request.db.insert(
            """
            INSERT INTO tasks (id, request_id, account_id, service, input, output, state, date_created, date_modified)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
            """,
            [
                number, requestID, account, service, input.text, output?.text ?? "",
                (isDone ? TaskState.success : .notStarted).rawValue, request.now, isDone ? request.now : nil,
            ])
        try request.db.prune("tasks", newest: id, keeping: 10_000, where: "state > 1")
        if service == createJob, request.has(.taskEventsFirst) { api.quirkState.taskEvents[id] = .inProgress }
        if !isDone { try TaskQueue(api: api, db: request.db).setDue(id, api.taskPace.due(from: request.now)) }
        return requestID
    }
}

/// A row of `tasks`.
struct StoredTask {
    let id: Int64
    let requestID: String
    let accountID: Int64
    let service: String
    let input: String
    var output: String
    var state: TaskState
    let dateCreated: Instant
    let dateModified: Instant?

    private enum Column: Int, SelectedColumn {
        case id, requestID, accountID, service, input, output, state, dateCreated, dateModified
    }

    static let columns = Column.list

    init(_ row: Row) {
        let row = row.named(Column.self)
        id = row[.id]
        requestID = row[.requestID]
        accountID = row[.accountID]
        service = row[.service]
        input = row[.input]
        output = row[.output]
        state = TaskState(rawValue: row[.state]) ?? .failed
        dateCreated = row[.dateCreated]
        dateModified = row[.dateModified]
    }

    static func find(_ requestID: String, _ db: Database) throws -> StoredTask? {
        try db.first("SELECT \(columns) FROM tasks WHERE request_id = ?", [requestID], StoredTask.init)
    }

    /// Read in source: server-behaviour 3.6 (a task never changed shows its creation as modification).
    var json: JSON {
        // Read in source: server-behaviour 12, tasks of backups (`input` keeps their file).
        let shown = [AsyncTasks.backup: "backup", AsyncTasks.restore: "restore"][service] ?? input
        return [
            "id": .int(id), "requestId": .string(requestID), "input": .string(shown), "output": .string(output),
            "service": .string(service), "state": .int(state.rawValue),
            "dateCreated": .string(dateCreated.rfc3339()), "accountId": .int(accountID),
            "dateModified": .string((dateModified ?? dateCreated).rfc3339()),
        ]
    }

    /// The real server's response to a GET that had to wait: the new state, without the output or the creation date.
    func event(_ state: TaskState) -> JSON {
        var members = json.objectValue ?? [:]
        members["state"] = JSON.int(state.rawValue)
        members["output"] = ""
        members["dateCreated"] = "0001-01-01T00:00:00Z"
        return .object(members)
    }
}
