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
    private(set) var lastExecution: Instant?
    private(set) var nextExecution: Instant?
    /// The two times as they were sent, under `dates-keep-offset`.
    private(set) var lastText: String?
    private(set) var nextText: String?
    /// Whether the real server can read `nextExecutionTime`.
    private(set) var hasValidNextTime = false
    let executionVersion: Int64
    let jobQueueVersion: Int64

    init(_ json: JSON, at pointer: String, _ api: Scheduler0) throws {
        let fields = try Fields(json, structName: "LocalExecutionReport")
        jobID = try fields.uint("jobId") ?? 0
        uniqueID = try fields.string("uniqueId") ?? ""
        state = try fields.int("state") ?? 0
        guard
            ExecutionState(rawValue: state) != nil
                || api.meets(.anyReportState, "the real server accepts the state \(state)")
        else { throw Problem.reportStateInvalid(state) }
        executionVersion = try fields.uint("executionVersion") ?? 0
        jobQueueVersion = try fields.uint("jobQueueVersion") ?? 0
        let (last, next) = (try fields.string("lastExecutionTime"), try fields.string("nextExecutionTime"))
        guard isComplete else { return }
        lastExecution = Self.time(last, at: "\(pointer)/lastExecutionTime", api)
        nextExecution = Self.time(next, at: "\(pointer)/nextExecutionTime", api)
        hasValidNextTime = nextExecution != nil && (try? GoTime.validate(next ?? "")) != nil
        if lastExecution != nil { lastText = Self.text(last, api) }
        if nextExecution != nil { nextText = Self.text(next, api) }
    }

    private static func text(_ sent: String?, _ api: Scheduler0) -> String? {
        guard let date = sent.flatMap(WrittenDate.init), !date.isPlain else { return nil }
        return api.meets(.datesKeepOffset) ? date.text : nil
    }

    /// An invalid time is treated as unset, as on the real server, which reads it with Go's layout for RFC 3339.
    private static func time(_ text: String?, at pointer: String, _ api: Scheduler0) -> Instant? {
        guard let text, !text.isEmpty, !text.hasPrefix("0001-01-01") else { return nil }
        let instant = try? Fields.date(GoTime.normalized(text), field: "time", in: .utc)
        if (try? GoTime.validate(text)) != nil { return instant }
        let message = "the real server stores the time `\(text.prefix(60))` as year 1, because it is not RFC 3339"
        return api.meets(.reportTimesNeedOffset, at: pointer, message) ? nil : instant
    }

    var isComplete: Bool { jobID != 0 && !uniqueID.isEmpty }
}
