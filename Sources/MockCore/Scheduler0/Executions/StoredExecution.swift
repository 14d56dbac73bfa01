import CivilTime
import WireJSON

/// A row of the execution log.
struct StoredExecution {
    let id: Int64
    let accountID: Int64
    let jobID: Int64
    let projectID: Int64
    let state: Int64
    let version: Int64
    let queueVersion: Int64
    let lastExecution: Instant?
    let nextExecution: Instant?
    let previousRun: Instant?
    let reportedID: String?
    let dateCreated: Instant
    /// The two dates as the real server writes them, and the time zone of a planned run: see `Quirk.datesKeepOffset`.
    private let lastText: String?
    private let nextText: String?
    private let jobTimezone: String?
    /// The job's startDate at the time of an outcome: see `Quirk.outcomesHaveNoIdentity`.
    private let jobStart: String?

    private enum Column: Int, SelectedColumn {
        case id, accountID, jobID, projectID, state, version, queueVersion, lastExecution, nextExecution
        case previousRun, uniqueID, dateCreated, lastText, nextText, jobTimezone, jobStart
    }

    static let columns = Column.list

    init(_ row: Row) {
        let row = row.named(Column.self)
        id = row[.id]
        accountID = row[.accountID]
        jobID = row[.jobID]
        projectID = row[.projectID]
        state = row[.state]
        version = row[.version]
        queueVersion = row[.queueVersion]
        lastExecution = row[.lastExecution]
        nextExecution = row[.nextExecution]
        previousRun = row[.previousRun]
        reportedID = row[.uniqueID]
        dateCreated = row[.dateCreated]
        lastText = row[.lastText]
        nextText = row[.nextText]
        jobTimezone = row[.jobTimezone]
        jobStart = row[.jobStart]
    }

    /// The ID that a local executor reported, or else a computed ID that all rows of one run share.
    private func uniqueID(_ quirks: Set<Quirk>) -> String {
        if let reportedID { return reportedID }
        // An outcome that has an ID must have that of its planned run.
        let isLocal = quirks.isSuperset(of: [.datesKeepOffset, .outcomesHaveNoIdentity])
        let zone = isLocal ? jobTimezone.flatMap(Zone.init(identifier:)) ?? .utc : .utc
        func date(_ instant: Instant?, _ text: String?) -> WrittenDate? {
            (isLocal ? text.flatMap(WrittenDate.init) : nil) ?? instant.map { WrittenDate($0, in: zone) }
        }
        let due = date(state == 0 ? nextExecution : lastExecution, nextText)
        return RunUniqueID(project: projectID, job: jobID, previous: date(previousRun, lastText), due: due, zone: zone)
            .text
    }

    /// Read in source: server-behaviour 3.5 (order of fields).
    func json(_ api: Scheduler0) -> JSON {
        let isAnonymous = state != 0 && reportedID == nil && api.meets(.outcomesHaveNoIdentity)
        let start = isAnonymous ? jobStart.flatMap(WrittenDate.init) : nil
        var members = ObjectBuilder(api.quirks, capacity: 12)
        members.add("id", id)
        members.add("uniqueId", isAnonymous ? "" : uniqueID(api.quirks))
        members.add("state", state)
        members.add("nodeId", 1 as Int64)
        members.add(
            "lastExecutionDatetime", orNull: isAnonymous ? nil : lastExecution, as: isAnonymous ? nil : lastText)
        members.add("nextExecutionDatetime", orNull: start?.instant ?? nextExecution, as: start?.text ?? nextText)
        members.add("jobId", jobID)
        members.add("jobQueueVersion", queueVersion)
        members.add("executionVersion", version)
        members.add("dateCreated", dateCreated)
        members.add("accountId", accountID)
        members.add("dateModified", JSON.null)
        return members.json
    }
}

/// A run's `uniqueId`: its project, job, previous time and due time in hex, followed by the SHA-256 of empty input.
/// Read in source: server-behaviour 6.3, uniqueId.
struct RunUniqueID {
    let project: Int64
    let job: Int64
    let previous: WrittenDate?
    let due: WrittenDate?
    let zone: Zone

    private static let digestOfNothing = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"

    var text: String {
        let plain = "\(project)-\(job)-\(goText(previous))-\(goText(due))"
        let digits = Array("0123456789abcdef".utf8)
        var hex: [UInt8] = []
        for byte in plain.utf8 {
            hex.append(digits[Int(byte >> 4)])
            hex.append(digits[Int(byte & 15)])
        }
        return String(decoding: hex, as: UTF8.self) + Self.digestOfNothing
    }

    private func goText(_ date: WrittenDate?) -> String { date?.goText(in: zone) ?? "0001-01-01 00:00:00 +0000 UTC" }
}
