import APSchedulerTriggers
import WireJSON

/// Handles `/scheduler/jobs` and the paths below it.
enum FlaskJobs {
    static let handlers: [String: FlaskAPScheduler.Handler] = [
        "getJobs": list, "addJob": { request in .flask(request.json(try add(request))) },
        "getJob": { request in .flask(request.json(try request.job())) },
        "updateJob": update, "deleteJob": delete, "pauseJob": pause, "resumeJob": resume, "runJob": run,
    ]

    /// Jobs are ordered by job store, next run and then ID, with paused jobs last.
    /// A stopped scheduler lists them in creation order.
    private static func list(_ request: FlaskRequest) throws -> HTTPResponse {
        var jobs = try request.planner.jobs()
        if request.api.state != .stopped {
            let order = jobs.map { job in
                let next: Int64 = job.nextRun.flatMap(FlaskJob.moment)?.microsecondsSinceEpoch ?? .max
                return (job: job, rank: (request.planner.storeRank(of: job), next))
            }
            jobs = order.sorted {
                $0.rank != $1.rank ? $0.rank < $1.rank : $0.job.id.utf8.lexicographicallyPrecedes($1.job.id.utf8)
            }.map(\.job)
        }
        return .flask(.array(jobs.map(request.json)))
    }

    /// Adds the job that the request's body describes.
    static func add(_ request: FlaskRequest, allowsNullFunction: Bool = false) throws -> FlaskJob {
        var job = try NewFlaskJob(request).job(allowsNullFunction: allowsNullFunction)
        if request.api.state == .stopped {
            // The library checks for a duplicate ID or an unknown job store only when the scheduler starts.
            try job.save(request.db)
        } else {
            try request.planner.take(&job, conflict: .jobExists(job.id))
        }
        return job
    }

    private static func update(_ request: FlaskRequest) throws -> HTTPResponse {
        try FlaskJobChanges(request).response()
    }

    private static func delete(_ request: FlaskRequest) throws -> HTTPResponse {
        try request.planner.remove(try request.job().number)
        return .flaskDone
    }

    static func pause(_ request: FlaskRequest) throws -> HTTPResponse {
        var job = try request.job()
        try request.set(nextRun: nil, of: &job)
        return .flask(request.json(job))
    }

    /// Replans the job even if it was not paused. A job without a further run is deleted.
    static func resume(_ request: FlaskRequest) throws -> HTTPResponse {
        var job = try request.job()
        guard let next = request.planner.firstRun(of: job) else {
            try request.planner.remove(job.number)
            return .flask(.null)
        }
        try request.set(nextRun: next, of: &job)
        return .flask(request.json(job))
    }

    /// Calls the job's function now, even if the job is paused or the scheduler is not running.
    private static func run(_ request: FlaskRequest) throws -> HTTPResponse {
        let job = try request.job()
        let call = FunctionCall(
            function: job.function, jobID: job.id, args: PythonJSON.text(job.args), kwargs: PythonJSON.text(job.kwargs),
            at: request.now)
        if let problem = try call.make(request.api, request.db).problem(of: job.function) { return problem.response }
        return .flask(request.json(job))
    }
}

extension FlaskRequest {
    var planner: FlaskPlanner { FlaskPlanner(api: api, db: db) }

    func set(nextRun: String?, of job: inout FlaskJob) throws {
        job.nextRun = nextRun
        if job.state == .pending { job.state = .planned }
        try job.save(db)
        try planner.plan(job)
    }

    /// The job in a response. A job that is not yet in the job store lacks the fields that the scheduler sets.
    /// Observed: flask-apscheduler 3.
    func json(_ job: FlaskJob) -> JSON {
        var object = api.trigger(job.trigger)?.responseFields ?? [:]
        object["id"] = .string(job.id)
        object["name"] = .string(job.name)
        object["func"] = job.listedFunction
        object["args"] = job.args
        object["kwargs"] = job.kwargs
        if job.state == .taken {
            object["misfire_grace_time"] = job.misfireGraceTime
            object["max_instances"] = job.maxInstances
            object["next_run_time"] = job.nextRun.map(JSON.string) ?? .null
        }
        return .object(object)
    }
}
