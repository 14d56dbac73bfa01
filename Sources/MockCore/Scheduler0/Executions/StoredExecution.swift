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

    private enum Column: Int, SelectedColumn {
        case id, accountID, jobID, projectID, state, version, queueVersion, lastExecution, nextExecution
        case previousRun, uniqueID, dateCreated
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
    }

    /// The ID that a local executor reported, or else a computed ID that all rows of one run share.
    var uniqueID: String {
        reportedID
            ?? RunUniqueID(
                project: projectID, job: jobID, previous: previousRun, due: state == 0 ? nextExecution : lastExecution
            ).text
    }

    /// Read in source: server-behaviour 3.5 (order of fields).
    func json(_ quirks: Set<Quirk>) -> JSON {
        var members = ObjectBuilder(quirks, capacity: 12)
        members.add("id", id)
        members.add("uniqueId", uniqueID)
        members.add("state", state)
        members.add("nodeId", 1 as Int64)
        members.add("lastExecutionDatetime", orNull: lastExecution)
        members.add("nextExecutionDatetime", orNull: nextExecution)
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
    let previous: Instant?
    let due: Instant?

    private static let digestOfNothing = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"

    var text: String {
        let plain = "\(project)-\(job)-\(Self.goText(previous))-\(Self.goText(due))"
        let digits = Array("0123456789abcdef".utf8)
        var hex: [UInt8] = []
        for byte in plain.utf8 {
            hex.append(digits[Int(byte >> 4)])
            hex.append(digits[Int(byte & 15)])
        }
        return String(decoding: hex, as: UTF8.self) + Self.digestOfNothing
    }

    /// Go's `String` of a time in UTC: `2026-01-01 09:00:00 +0000 UTC`.
    private static func goText(_ instant: Instant?) -> String {
        guard let instant else { return "0001-01-01 00:00:00 +0000 UTC" }
        let text = instant.rfc3339()
        return text.replacing("T", with: " ").replacing("Z", with: "") + " +0000 UTC"
    }
}
