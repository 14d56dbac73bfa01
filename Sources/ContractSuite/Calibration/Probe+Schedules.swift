import CivilTime
import ContractReport
import WireJSON

/// Probes of when jobs are planned to run. They read dates and the execution log; no job runs.
extension Probe {
    static let schedules: [Probe] = [
        Probe("first-run-at-once") { server in
            let job = try await server.read("/jobs/\(server.job(["startDate": .null]))")
            let start = job.field("startDate")
            let gap = start.instant.flatMap { start in job["dateCreated"]?.instant.map { start - $0 } }
            return Result(
                present: !start.isUnsetDate && gap.map { abs($0.milliseconds) < 60_000 } == true,
                absent: start.isUnsetDate && job["id"] != nil,
                "a job created without startDate has \(start.isUnsetDate ? "none" : start.text)")
        },
        Probe("zulu-dates-are-local") { server in
            let start = try await server.read("/jobs/\(server.job(["timezone": "Asia/Tokyo"]))").field("startDate")
            return Result(
                present: start.instant == Instant(rfc3339: "2099-01-01T00:00:00+09:00"),
                absent: start.instant == Instant(rfc3339: Prober.start),
                "startDate \(Prober.start) in Asia/Tokyo is read back as \(start.text)")
        },
        Probe("first-run-at-start-date") { server in
            let start = "2098-12-30T12:00:00Z"
            let (_, run) = try await server.plannedJob(start: start)
            return Result(
                present: run == Instant(rfc3339: start), absent: run == Instant(rfc3339: Prober.start),
                "a job for 1 January that starts \(start) is planned for \(run)")
        },
        Probe("planned-run-stays") { server in
            let (job, first) = try await server.plannedJob(start: Prober.start)
            let start: JSON = "2098-01-01T00:00:00Z"
            try await server.updateJob("/jobs/\(job)", ["status": "active", "startDate": start]).required(200)
            let isStored = try await server.read("/jobs/\(job)").field("startDate").instant == start.instant
            let runs = try await server.plannedRuns(of: job) { $0 != [first] }
            return Result(
                present: isStored && runs == [first], absent: runs.contains { $0 == start.instant },
                "after startDate moves from 2099 to 2098, the logged plans are \(runs.sorted())")
        },
        Probe("local-jobs-log-first-run") { server in
            let job = try await server.job(["status": "active"])
            // Once a later job's planned run is in the log, this job's would be there too.
            _ = try await server.plannedJob(start: Prober.start)
            let count = try await server.plannedRuns(of: job) { !$0.isEmpty }.count
            return Result(present: count == 1, absent: count == 0, "planned runs logged for a new local job: \(count)")
        },
        Probe("last-execution-unset") { server in
            try server.needs(.usersExecutions)
            let job = try await server.reportedJob(states: [1])
            let row = try await server.read("/jobs/\(job)")
            let last = row.field("lastExecutionDate")
            return Result(
                present: last.isUnsetDate && row["id"] != nil, absent: !last.isUnsetDate && last.instant != nil,
                "after a reported run, lastExecutionDate is \(last.text)")
        },
    ]
}

extension Prober {
    /// An active job that starts decades from now, with its first planned run.
    ///
    /// Not every server logs the plans of local jobs, so this one has a webhook, at which nothing can listen.
    fileprivate func plannedJob(start: String) async throws -> (id: Int64, run: Instant) {
        guard try await read("/jobs/\(job())").field("startDate").instant == Instant(rfc3339: Self.start) else {
            throw Calibration.Result(.unrecognized, "the server does not keep startDate, so an active job might run")
        }
        let executor = try await deadWebhookExecutor()
        let id = try await job(["status": "active", "startDate": .string(start), "executorId": .int(executor)])
        guard let run = try await plannedRuns(of: id, until: { !$0.isEmpty }).min() else {
            throw Calibration.Result(.inconclusive, "the execution log shows no planned run for a new job")
        }
        return (id, run)
    }

    /// The planned runs in the execution log. A cluster writes them asynchronously, so this polls for two seconds.
    fileprivate func plannedRuns(of job: Int64, until isDone: (Set<Instant>) -> Bool) async throws -> Set<Instant> {
        var runs: Set<Instant> = []
        for pause in [0, 200, 600, 1_200] {
            try await Task.sleep(for: .milliseconds(pause))
            let rows = try await read("/executions?jobId=\(job)&limit=50")["executions"]?.arrayValue ?? []
            runs = Set(rows.filter { $0["jobId"]?.intValue == job }.compactMap { $0["nextExecutionDatetime"]?.instant })
            if isDone(runs) { break }
        }
        return runs
    }

    /// A new job for which its local executor has reported one run in each state, a year apart.
    ///
    /// With a `nextExecutionTime`, the report of a one-time job would crash the real server at every later start.
    func reportedJob(states: [Int64], _ changes: JSONObject = [:], offset: String = "Z") async throws -> Int64 {
        let executor = try await executor()
        let job = try await job(JSONObject(changes.members + [("executorId", .int(executor))]))
        let reports = states.enumerated().map { index, state -> JSON in
            [
                "jobId": .int(job), "uniqueId": .string(test.unique()), "state": .int(state),
                "lastExecutionTime": .string("\(2020 + index)-01-01T00:00:00\(offset)"),
                "executionVersion": .int(Int64(index + 1)),
            ]
        }
        try await send("POST", "/local-executors/\(executor)/executions", .array(reports)).required(200)
        return job
    }
}
