import CivilTime
import Scheduler0API
import WireJSON

/// A row of `jobs`, joined with the time of its last run.
@dynamicMemberLookup
struct StoredJob {
    let id: Int64
    let accountID: Int64
    /// The spec is empty for a one-time job.
    private var values: JobValues
    var modifiedBy: String?
    var deletedBy: String?
    var dateCreated: Instant
    var dateModified: Instant?
    var dateDeleted: Instant?
    /// The time of the last run, or nil if the job has not run yet.
    var lastRun: Instant?
    private var wasDeletedWithProject = false

    /// The status of a job that was deleted with its project, under `deleted-jobs-readable`.
    static let deletedStatus = "deleted"

    subscript<Value>(dynamicMember member: KeyPath<JobValues, Value>) -> Value { values[keyPath: member] }

    subscript<Value>(dynamicMember member: WritableKeyPath<JobValues, Value>) -> Value {
        get { values[keyPath: member] }
        set { values[keyPath: member] = newValue }
    }

    private enum Column: Int, SelectedColumn {
        case id, accountID, projectID, executorID, spec, data, startDate, endDate, timezone, timezoneOffset
        case retryMax, status, createdBy, modifiedBy, deletedBy, dateCreated, dateModified, dateDeleted, lastRun
        case startText, endText

        var sql: String { self == .id ? "jobs.id" : sqlName }
    }

    static let columns = Column.list
    static let columnCount = Column.allCases.count
    static let tables = "jobs " + Schedules.lastRunJoin(source: JobRuns.number, on: "jobs.id")

    init(_ row: Row) {
        let row = row.named(Column.self)
        id = row[.id]
        accountID = row[.accountID]
        values = JobValues(
            projectID: row[.projectID], executorID: row[.executorID], spec: row[.spec], data: row[.data],
            startDate: row[.startDate], endDate: row[.endDate],
            timezone: row[.timezone], timezoneOffset: row[.timezoneOffset], retryMax: row[.retryMax],
            status: JobStatus(rawValue: row[.status]) ?? .inactive, createdBy: row[.createdBy],
            startText: row[.startText], endText: row[.endText])
        modifiedBy = row[.modifiedBy]
        deletedBy = row[.deletedBy]
        dateCreated = row[.dateCreated]
        dateModified = row[.dateModified]
        dateDeleted = row[.dateDeleted]
        lastRun = row[.lastRun]
        wasDeletedWithProject = dateDeleted != nil && row[.status] as String == Self.deletedStatus
    }

    /// Builds a job without reading a row, for one that was just inserted or is never stored.
    init(id: Int64, accountID: Int64, values: JobValues, dateCreated: Instant) {
        self.id = id
        self.accountID = accountID
        self.values = values
        self.dateCreated = dateCreated
    }

    static func find(_ id: Int64, in db: Database, evenDeleted: Bool = false) throws -> StoredJob? {
        try db.first(
            "SELECT \(columns) FROM \(tables) WHERE jobs.id = ? AND (date_deleted IS NULL OR ?)", [id, evenDeleted],
            StoredJob.init)
    }

    static func find(_ id: Int64, account: Int64, in db: Database, evenDeleted: Bool = false) throws -> StoredJob? {
        try find(id, in: db, evenDeleted: evenDeleted).flatMap { $0.accountID == account ? $0 : nil }
    }

    /// Read in source: server-behaviour 3.3 (order of fields; no spec or data when there is none).
    /// Documented: unset dates are null.
    ///
    /// A job for a local executor is always given a real start date: the official command-line client would otherwise
    /// step its schedule from year 1 (sdk-behaviour 5, trap b).
    ///
    /// `lastExecution` overrides the time of the last run, even under `last-execution-unset`.
    func json(_ quirks: Set<Quirk>, startDateIfUnset: Instant? = nil, lastExecution: Instant? = nil) -> JSON {
        var members = ObjectBuilder(quirks, capacity: 19)
        members.add("id", id)
        members.add("projectId", values.projectID)
        if !values.spec.isEmpty { members.add("spec", values.spec) }
        if !values.data.isEmpty { members.add("data", values.data) }
        members.add("executorId", orNull: values.executorID)
        // Read in source: server-behaviour 5, startDate unset.
        let created = quirks.contains(.firstRunAtOnce) ? dateCreated : nil
        members.add("startDate", orNull: values.startDate ?? startDateIfUnset ?? created, as: values.writtenStart?.text)
        members.add("endDate", orNull: values.endDate, as: values.writtenEnd?.text)
        members.add(
            "lastExecutionDate", orNull: lastExecution ?? (quirks.contains(.lastExecutionUnset) ? nil : lastRun))
        members.add("timezone", values.timezone)
        members.add("timezoneOffset", ifFilled: values.timezoneOffset)
        members.add("retryMax", ifFilled: values.retryMax)
        members.add("dateCreated", dateCreated)
        members.add("accountId", accountID)
        members.add("dateModified", ifSet: dateModified)
        members.add("createdBy", ifFilled: values.createdBy)
        members.add("modifiedBy", ifSet: modifiedBy)
        members.add("deletedBy", ifSet: deletedBy)
        if dateDeleted == nil { members.add("status", values.status.rawValue) }
        if wasDeletedWithProject { members.add("status", Self.deletedStatus) }
        return members.json
    }

    /// The time of a run as the real server writes it: in the job's time zone, and with the decimals of a startDate.
    func text(ofRun run: Instant) -> String {
        let start = run == values.startDate ? values.writtenStart : nil
        return (start?.converted(to: values.zone) ?? WrittenDate(run, in: values.zone)).text
    }
}
