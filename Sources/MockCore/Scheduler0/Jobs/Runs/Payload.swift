import CivilTime
import Scheduler0API
import WireJSON

/// Builds the body of a webhook. Read in source: server-behaviour 6.5.
struct Payload {
    let quirks: Set<Quirk>

    /// The body for one job, with the time and status of its last run. Before the first run, the status is `scheduled`.
    func single(job: JSON, lastRun: Instant?, as text: @autoclosure () -> String?, lastOutcome: Outcome?) -> JSON {
        var members = ObjectBuilder(quirks)
        members.add("job", job)
        if lastRun != nil || members.zeroDates { members.add("lastExecutionDateTime", orNull: lastRun, as: text()) }
        let state = lastOutcome.flatMap { ExecutionState(rawValue: $0.rawValue) } ?? .scheduled
        members.add("lastExecutionStatus", state.word)
        return members.json
    }

    /// Runs that share a delivery get an aggregated body.
    /// A lone run gets the plain body even if its executor aggregates.
    static func body(of runs: [JSON]) -> JSON {
        runs.count == 1 ? runs[0] : ["aggregated": true, "jobs": .array(runs)]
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
