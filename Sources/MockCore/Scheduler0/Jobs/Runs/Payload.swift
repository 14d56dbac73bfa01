import CivilTime
import Scheduler0API
import WireJSON

/// Builds the body of a webhook. Read in source: server-behaviour 6.5.
struct Payload {
    let api: Scheduler0
    let db: Database

    /// The body for one job, with the time and status of its last run. Before the first run, the status is `scheduled`.
    func single(job: StoredJob, lastRun: Instant?, lastOutcome: Outcome?, shownAs date: Instant? = nil) -> JSON {
        var members = ObjectBuilder(api.quirks)
        members.add("job", job.json(api.quirks, lastExecution: date))
        if lastRun != nil || members.zeroDates { members.add("lastExecutionDateTime", orNull: lastRun) }
        let state = lastOutcome.flatMap { ExecutionState(rawValue: $0.rawValue) } ?? .scheduled
        members.add("lastExecutionStatus", state.word)
        return members.json
    }

    func single(_ run: Run<JobRuns.Job>) throws -> JSON {
        guard let job = try StoredJob.find(run.jobID, in: db, evenDeleted: true) else { return .null }
        return single(job: job, lastRun: run.lastRun, lastOutcome: run.lastOutcome)
    }

    /// Runs that share a delivery get an aggregated body.
    /// A lone run gets the plain body even if its executor aggregates.
    func body(of runs: [Run<JobRuns.Job>]) throws -> JSON {
        if runs.count == 1 { return try single(runs[0]) }
        return ["aggregated": true, "jobs": .array(try runs.map(single))]
    }

    /// A body as a later version of the server might send it: with one more field in each envelope and job.
    static func addingField(to body: JSON) -> JSON {
        guard var object = body.objectValue else { return body }
        if let job = object["job"] { object["job"] = addingField(to: job) }
        if let jobs = object["jobs"]?.arrayValue { object["jobs"] = JSON.array(jobs.map(addingField)) }
        object[NewerResponseFault.fieldName] = JSON.bool(true)
        return .object(object)
    }
}
