import CivilTime
import Scheduler0API
import WireJSON

/// One row of a local executor's report.
/// Read in source: server-behaviour 8, Report rules; sdk-behaviour 3 (all seven fields always sent, times as "" when
/// unset).
struct LocalExecutionReport {
    let jobID: Int64
    let uniqueID: String
    let state: Int64
    let lastExecution: Instant?
    let nextExecution: Instant?
    let executionVersion: Int64
    let jobQueueVersion: Int64

    init(_ json: JSON, _ api: Scheduler0) throws {
        let fields = try Fields(json, structName: "LocalExecutionReport")
        jobID = try fields.uint("jobId") ?? 0
        uniqueID = try fields.string("uniqueId") ?? ""
        state = try fields.int("state") ?? 0
        guard
            ExecutionState(rawValue: state) != nil
                || api.follows(.anyReportState, when: .status(200), "the real server accepts the state \(state)")
        else { throw Problem.reportStateInvalid(state) }
        executionVersion = try fields.uint("executionVersion") ?? 0
        jobQueueVersion = try fields.uint("jobQueueVersion") ?? 0
        lastExecution = try Self.time(fields.string("lastExecutionTime"))
        nextExecution = try Self.time(fields.string("nextExecutionTime"))
    }

    /// An invalid time is treated as unset, as on the real server.
    private static func time(_ text: String?) throws -> Instant? {
        guard let text, !text.isEmpty else { return nil }
        return (try? Fields.date(text, field: "time", in: .utc)) ?? nil
    }

    var isComplete: Bool { jobID != 0 && !uniqueID.isEmpty }
}
