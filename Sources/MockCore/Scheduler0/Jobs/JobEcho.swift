import CivilTime
import WireJSON

/// A job that the real server writes from the request instead of reading it back. It has the read-only fields that were
/// sent, and no default startDate. Observed: observed 6 (R13, R17).
struct JobEcho {
    private static let fieldOrder = [
        "id", "projectId", "spec", "data", "executorId", "startDate", "endDate", "lastExecutionDate", "timezone",
        "timezoneOffset", "retryMax", "executionId", "dateCreated", "accountId", "dateModified", "createdBy",
        "modifiedBy", "deletedBy", "status",
    ]

    private let sent: Fields
    private let quirks: Set<Quirk>

    init(of sent: JSON, _ quirks: Set<Quirk>) throws {
        self.sent = try Fields(sent, structName: "Job")
        self.quirks = quirks.without(.firstRunAtOnce)
    }

    /// The job in a task's output or in a test invocation.
    func json(_ job: StoredJob, lastExecution: Instant?) -> JSON {
        var fields = job.json(quirks, lastExecution: lastExecution).objectValue ?? [:]
        for name in ["id", "projectId"] where fields[name] == 0 { fields[name] = .none }
        sent.echo(texts: ["executionId", "modifiedBy", "deletedBy"], dates: ["dateModified"], into: &fields)
        if lastExecution == nil { sent.echo(dates: ["lastExecutionDate"], into: &fields) }
        return .object(JSONObject(Self.fieldOrder.compactMap { name in fields[name].map { (key: name, value: $0) } }))
    }

    /// The validated job in a task's input.
    func input(_ values: JobValues, account: Int64) -> JSON {
        let job = StoredJob(
            id: sent.value("id")?.intValue ?? 0, accountID: account, values: values, dateCreated: .epoch)
        var fields = json(job, lastExecution: nil).objectValue ?? [:]
        fields["dateCreated"] = .string(WrittenDate.unset)
        sent.echo(dates: ["dateCreated"], into: &fields)
        return .object(fields)
    }

    /// Reads a job of a task's input. If it is a validated one, a date in `Z` must not be read as local time again.
    static func body(ofInput job: JSON) throws -> JobBody {
        var body = try JobBody(job)
        guard job["accountId"] != nil else { return body }
        body.startDate = body.startDate?.replacing("Z", with: "+00:00")
        body.endDate = body.endDate?.replacing("Z", with: "+00:00")
        return body
    }
}
