import WireJSON

/// Handles `/scheduler` and the operations that start, pause, resume and shut down the scheduler.
/// Observed: flask-apscheduler 12.
enum FlaskScheduler {
    static let handlers: [String: FlaskAPScheduler.Handler] = [
        "getSchedulerInfo": info, "pauseScheduler": { try change($0, to: .paused) },
        "resumeScheduler": { try change($0, to: .running) }, "startScheduler": start, "shutdownScheduler": shutdown,
    ]

    private static func info(_ request: FlaskRequest) -> HTTPResponse {
        .flask([
            "allowed_hosts": ["*"], "current_host": "scheduler0-mock", "running": .bool(request.api.state != .stopped),
        ])
    }

    /// Pauses or resumes the scheduler. Runs that fall due during a pause are late on resuming, and may misfire.
    private static func change(_ request: FlaskRequest, to state: FlaskAPScheduler.State) throws -> HTTPResponse {
        guard request.api.state != .stopped else { throw FlaskProblem.notRunning(status: 500) }
        guard request.api.state != state else { return .flaskDone }
        try request.api.enter(state, request.db)
        try request.planner.planAll()
        return .flaskDone
    }

    /// Moves the pending jobs into the job store. If one fails, its error is returned and the scheduler stays stopped.
    private static func start(_ request: FlaskRequest) throws -> HTTPResponse {
        guard request.api.state == .stopped else { throw FlaskProblem.alreadyRunning }
        for var job in try request.planner.jobs() {
            let conflict = FlaskProblem.pendingJobExists(job.id)
            guard job.state != .taken else { return conflict.response }
            do { try request.planner.take(&job, conflict: conflict) } catch let problem as FlaskProblem {
                return problem.response
            }
        }
        try request.api.enter(.running, request.db)
        try request.planner.planAll()
        return .flaskDone
    }

    /// Stops the scheduler and deletes all jobs. `wait` is ignored, because stubbed functions take no real time.
    private static func shutdown(_ request: FlaskRequest) throws -> HTTPResponse {
        let body = request.body ?? .null
        if body.isTruthy, body.objectValue == nil { throw FlaskProblem.shutdownBody(type: body.pythonType) }
        guard request.api.state != .stopped else { throw FlaskProblem.notRunning(status: 400) }
        try request.api.enter(.stopped, request.db)
        try request.planner.removeAll()
        return .flaskDone
    }
}
