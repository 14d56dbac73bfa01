import CivilTime
import WireJSON

/// A job of any API, as `GET /__admin/jobs` lists it.
struct JobSummary {
    let id: JSON
    let data: String
    let spec: String
    /// The schedule in English.
    let words: String
    let timezone: String
    let isActive: Bool
    let next: Instant?
    /// Why there is no next run.
    let reason: String?
    let last: PastRun?
    var startDate: Instant?
    var endDate: Instant?
    var retryMax: Int64 = 0
    var projectID: Int64?
    var executorID: Int64?
    var executor: String?
    var schedule: Schedules.Entry?
    /// What the job does, if it has no executor and sends no webhooks. Each key is a heading and each value a string.
    var details: JSONObject?
    /// Why a job that is not paused itself has no next run, such as "the scheduler is paused".
    var blockedBy: String?

    var json: JSON {
        func date(_ instant: Instant?) -> JSON { instant.map { .string($0.rfc3339()) } ?? .null }
        func text(_ text: String?) -> JSON { text.map(JSON.string) ?? .null }
        func number(_ number: Int64?) -> JSON { number.map(JSON.int) ?? .null }
        var row: JSONObject = [
            "id": id, "data": text(data), "spec": text(spec), "words": text(words), "timezone": text(timezone),
            "startDate": date(startDate), "endDate": date(endDate), "retryMax": number(retryMax),
            "status": text(isActive ? "active" : "inactive"), "projectId": number(projectID),
            "executorId": number(executorID), "executor": text(executor), "next": date(reason == nil ? next : nil),
            "reason": text(reason), "last": last?.json ?? .null,
        ]
        if let schedule, schedule.hasBegun {
            row["unfinished"] = ["at": date(schedule.runAt), "failedAttempts": .int(schedule.failedAttempts)]
        }
        if let details { row["details"] = .object(details) }
        if let blockedBy { row["blockedBy"] = .string(blockedBy) }
        return .object(row)
    }
}

typealias JobHistory = (job: JSON, runs: ArraySlice<PastRun>)

/// A finished run, with its retries.
struct PastRun {
    let at: Instant
    var succeeded: Bool
    var attempts: UInt8

    var state: String {
        guard succeeded else { return "failed" }
        return attempts > 1 ? "retried" : "success"
    }

    var json: JSON {
        ["at": .string(at.rfc3339()), "state": .string(state), "attempts": .int(Int64(attempts))]
    }
}

extension Schedules.Entry {
    var last: PastRun? {
        guard let lastRun, let lastOutcome else { return nil }
        return PastRun(at: lastRun, succeeded: lastOutcome == .success, attempts: 1)
    }
}
