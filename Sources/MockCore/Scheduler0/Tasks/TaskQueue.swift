import CivilTime
import Scheduler0API
import WireJSON

/// The queue behind POST /jobs, backup and restore. A task goes from state 0 to 1, and ends in 2 (success) or 3
/// (failure).
/// Read in source: server-behaviour 5.
struct TaskQueue {
    let api: Scheduler0
    let db: Database

    /// The name of the timer that moves a task to its next state.
    static let timer = "task"

    private var now: Instant { api.engine.clock.now }

    /// Moves a task to its next state when its timer is due.
    func advance(task id: Int64) throws {
        guard let task = try db.first("SELECT \(StoredTask.columns) FROM tasks WHERE id = ?", [id], StoredTask.init)
        else { return try setDue(id, nil) }
        switch task.state {
        case .notStarted where api.taskPace == .immediate: try carryOut(task)
        case .notStarted: try start(task, due: api.taskPace.due(from: now))
        case .inProgress: try carryOut(task)
        case .success, .failed: try setDue(id, nil)
        }
    }

    /// The last 100 tasks, newest first.
    func newest() throws -> [JSON] {
        try db.all("SELECT request_id, service, state FROM tasks ORDER BY id DESC LIMIT 100") {
            row -> JSON in
            ["requestId": .string(row[0]), "service": .string(row[1]), "state": .int(row[2])]
        }
    }

    /// The new pace also applies to waiting tasks, counted from now.
    func setPace(_ pace: TaskPace) throws {
        let before = api.taskPace
        do {
            try api.engine.transaction(db) {
                try api.setTaskPace(pace, db)
                let unfinished = try db.all("SELECT id FROM tasks WHERE state < 2 ORDER BY id") { $0[0] as Int64 }
                for task in unfinished { try setDue(task, pace.due(from: now)) }
            }
        } catch {
            api.taskPace = before
            throw error
        }
    }

    func start(_ task: StoredTask, due: Instant?) throws {
        try db.run("UPDATE tasks SET state = 1, date_modified = ? WHERE id = ?", [now, task.id])
        try setDue(task.id, due)
    }

    func setDue(_ task: Int64, _ due: Instant?) throws {
        try Timers(engine: api.engine, db: db).set(Self.timer, subject: task, at: due)
    }

    /// Does the task's work and ends it in success or failure, unless the fault `task-stuck` applies.
    func carryOut(_ task: StoredTask) throws {
        let subject: FaultSubject = [.task: [.string(task.service)]]
        api.engine.note(.task, task.service, subject)
        let fault = api.engine.triggerFault(TaskFault.self, subject)?.effect
        var repeats = false
        switch fault {
        case .fails(let output?): return try end(task, .failed, output: output)
        case .fails: return try fail(task, "database is locked")
        case .stuck: return try start(task, due: nil)
        case .repeated: repeats = true
        case nil: break
        }
        switch task.service {
        case AsyncTasks.backup: try Backup(api: api, db: db).write(task)
        case AsyncTasks.restore: try Backup(api: api, db: db).restore(task)
        default: try createJobs(task, twice: repeats)
        }
    }

    /// Creates all jobs and ends the task in one transaction, so that after a crash the task can safely run again.
    private func createJobs(_ task: StoredTask, twice: Bool) throws {
        do {
            try api.engine.transaction(db) {
                var output = try create(try values(task), sent: input(task), account: task.accountID)
                if twice {
                    let again = try create(try values(task), sent: input(task), account: task.accountID)
                    // Read in source: server-behaviour 14, row 40.
                    output = ["data": .array((again.arrayValue ?? []).compactMap { $0["id"] }), "success": true]
                }
                try end(task, .success, output: output.text)
                try api.countWrite(db)
            }
        } catch let problem as Problem {
            try fail(task, problem.message)
        } catch let error as DatabaseError {
            try fail(task, error.message)
        }
    }

    private func input(_ task: StoredTask) -> [JSON] { (try? JSON.parse(task.input))?.arrayValue ?? [] }

    /// Validates the jobs again, because their project or account may have changed since the request.
    private func values(_ task: StoredTask) throws -> [JobValues] {
        let rules = try JobRules(api: api, account: task.accountID, db)
        return try input(task).map { try check(JobEcho.body(ofInput: $0), rules, account: task.accountID) }
    }

    private func check(_ body: JobBody, _ rules: JobRules, account: Int64) throws -> JobValues {
        let values = try rules.check(body, changes: JobBody())
        let projectCount = try db.count(
            "SELECT COUNT(*) FROM projects WHERE id = ? AND account_id = ? AND date_deleted IS NULL",
            [values.projectID, account])
        guard projectCount == 1 else { throw Problem.jobProjectsUnknown([values.projectID]) }
        return values
    }

    /// Creates the jobs and returns them as the task's output.
    func create(_ jobs: [JobValues], sent: [JSON], account: Int64) throws -> JSON {
        let now = api.quirks.contains(.lastExecutionUnset) ? now : nil
        var batch: Int64?
        let output = try zip(jobs.indices, sent).map { index, sent in
            let job = try Jobs.insert(jobs[index], account: account, batch: batch, api: api, db: db)
            if job.status == .active { try ScheduleWarnings(api: api).report(endOf: job, db) }
            batch = batch ?? job.id
            guard api.quirks.contains(.tasksEchoJobs) else { return job.json(api.quirks, lastExecution: now) }
            return try JobEcho(of: sent, api.quirks).json(job, lastExecution: now)
        }
        return .array(output)
    }

    func fail(_ task: StoredTask, _ reason: String) throws {
        let message = task.service == AsyncTasks.createJob ? "failed to batch insert job repository: \(reason)" : reason
        let output: JSON = ["Message": .string(message), "Type": 500]
        try end(task, .failed, output: output.text)
    }

    /// Read in source: on success the output is the jobs as a JSON string, and on failure one with Message and Type.
    func end(_ task: StoredTask, _ state: TaskState, output: String) throws {
        try db.run(
            "UPDATE tasks SET state = ?, output = ?, date_modified = ? WHERE id = ?",
            [state.rawValue, output, now, task.id])
        try setDue(task.id, nil)
    }
}
