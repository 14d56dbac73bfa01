import CivilTime
import WireJSON

/// Handles the operations that list planned runs, run a job manually and list local executors.
package enum JobControl {
    package static func listLocalExecutors(_ request: ControlRequest) throws -> HTTPResponse {
        ControlResponse.json(try request.access { db in try Leases.overview(db, now: request.engine.clock.now) })
    }

    /// Lists the next runs of all jobs, earliest first.
    package static func listSchedule(_ request: ControlRequest) throws -> HTTPResponse {
        let now = request.engine.clock.latest
        let end = min(now + (request.parameters.span("for") ?? .days(1)), WorldClock.end)
        let maximumCount = Int(request.parameters.number("limit") ?? 0)
        // The window grows until it has enough runs, so that the work depends on `limit` and not on `for`.
        var window = Span.seconds(4)
        var jobs: [JobForecast]
        repeat {
            window = window * 8
            jobs = try request.engine.upcoming(until: min(now + window, end), each: maximumCount + 1)
        } while now + window < end && jobs.map(\.instants.count).reduce(0, +) <= maximumCount
        let runs = jobs.flatMap { job in job.instants.map { (at: $0, job: job.job, plan: job.plan) } }
        // Runs that are due at the same instant stay in the order of their jobs.
        let first = runs.enumerated().sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }.prefix(
            maximumCount)
        return ControlResponse.json([
            "truncated": .bool(runs.count > maximumCount),
            "runs": .array(
                first.map { _, run in
                    [
                        "jobId": run.job, "at": .string(run.at.rfc3339()), "spec": .string(run.plan.spec),
                        "executorId": run.plan.executorID.map(JSON.int) ?? .null,
                    ]
                }),
        ])
    }

    /// Runs a job once, now.
    package static func runJob(_ request: ControlRequest) throws -> any HandlerReturn {
        let id = request.parameters.json["id"] ?? .null
        let engine = request.engine
        let at = engine.clock.latest
        let (api, job) = try request.job()
        let source = api.jobSource
        let generation = engine.generation
        try request.access { db in try api.checkManualRun(of: job, db) }
        @Sendable func response(_ succeeded: Bool, _ reason: String, _ deliveries: [JSON]) -> HTTPResponse {
            let result: JSONObject = [
                "jobId": id, "at": .string(at.rfc3339()), "state": succeeded ? "success" : "failed",
                "reason": succeeded ? .null : .string(reason), "deliveries": .array(deliveries),
            ]
            return ControlResponse.json(.object(result))
        }
        switch try engine.runSingle(job, of: source) {
        case nil, .handedOver: throw request.missingJob
        case .unpaid:
            throw ControlError(
                status: 409, error: "job \(id.stringValue ?? id.text) cannot run: its account has no executions left",
                hint: #"PUT /__admin/settings {"executionQuota":"unlimited"} lifts the quota"#)
        case .ended(let outcome):
            return response(outcome == .success, try request.access { db in try api.failureReason(of: job, db) }, [])
        case .calls(let delivery):
            return HandlerResult.webhook(
                PendingWebhook(delivery: delivery) { engine, result in
                    guard engine.generation == generation else { return ControlError.superseded.response }
                    try engine.endSingle(job, of: source, result.succeeded ? .success : .failure)
                    return response(result.succeeded, result.reason, [.int(result.id)])
                })
        }
    }

    /// Returns the times of a job's next runs, or the reason why it has none.
    package static func explainJob(_ request: ControlRequest) throws -> HTTPResponse {
        let count = Int(request.parameters.number("count") ?? 0)
        let (api, job) = try request.job()
        let (reason, next) = try request.access { db in try api.nextRuns(of: job, count: count, db) }
        return ControlResponse.json([
            "jobId": request.parameters.json["id"] ?? .null, "next": .array(next.map { .string($0.rfc3339()) }),
            "reason": (reason ?? (next.isEmpty ? "ended" : nil)).map(JSON.string) ?? .null,
        ])
    }

}
