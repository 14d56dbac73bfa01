import CivilTime
import Cron
import HTTPSyntax
import MockServer
import Scheduler0API
import Scheduler0MockUserInput
import Sockets
import WireJSON

/// A seed made from the API's rows. Only the fields named here are copied, so no unknown secret field can pass.
/// `test_fields.py` fails if the OpenAPI document gains a field that is neither copied nor left out on purpose.
struct ExportedSeed: Sendable {
    private static let projectFields = ["name", "description"]
    private static let executorFields = [
        "name", "description", "tags", "type", "cloudProvider", "region", "webhookMethod", "command", "workingDir",
        "payloadAggregation",
    ]
    private static let jobFields = [
        "projectId", "executorId", "spec", "data", "startDate", "endDate", "lastExecutionDate", "timezone",
        "timezoneOffset", "retryMax", "status",
    ]

    private(set) var json = JSON.null
    /// Messages about where the copy differs from the source.
    private(set) var notes: [String] = []
    private let account: JSON
    private var secrets: SecretRemoval
    private var needsLibrarySyntax = false

    /// - Parameter keepsData: Copies the data of jobs and the commands of executors with their secrets.
    init(account id: Int64, projects: [JSON], executors: [JSON], jobs: [JSON], keepsData: Bool) {
        account = .int(id)
        secrets = SecretRemoval(in: projects + executors + jobs, keepsData: keepsData)
        var projects = projects.map { JSON.object(project($0)) }
        var executors = executors.map { JSON.object(executor($0)) }
        let jobs = Self.markingBatches(jobs.map { job($0) })
        notes += secrets.notes
        projects += placeholders("project", for: jobs, besides: projects).map { .object(copy($0, ["name"])) }
        executors += placeholders("executor", for: jobs, besides: executors).map { .object(executor($0)) }
        let credential: JSON = [
            "id": 1, "accountId": account, "apiKey": "api-key", "apiSecret": "api-secret",
            "scopes": ["read", "write", "execute", "admin"],
        ]
        var seed: JSONObject = [
            "accounts": [["id": account, "name": "Exported", "executionCount": 1_000_000_000, "tokens": 1000]],
            "credentials": [credential], "projects": .array(projects), "executors": .array(executors),
            "jobs": .array(jobs),
        ]
        if needsLibrarySyntax { seed.append("settings", ["quirks": ["cron-library-syntax": true]]) }
        json = .object(seed)
    }

    /// Copies those of the named fields that have a value. The real server writes a missing date as the year 1.
    private mutating func copy(_ row: JSON, _ fields: [String]) -> JSONObject {
        var copy: JSONObject = ["id": row["id"] ?? .null, "accountId": account]
        let empty: [JSON] = [.null, "", 0, false, [], "0001-01-01T00:00:00Z"]
        for field in fields + ["createdBy", "dateCreated"] {
            guard let value = row[field], !empty.contains(value) else { continue }
            let stored = Self.storable(value, in: field)
            if stored != value {
                notes.append("the \(field) of the row with ID \(row.number("id")) was changed so that it can be stored")
            }
            copy.append(field, stored)
        }
        return copy
    }

    /// The mock stores no U+0000, no unknown status, and no date outside the years 0 to 9999 in UTC.
    private static func storable(_ value: JSON, in field: String) -> JSON {
        if CallStack.isLow { return CallStack.extended { storable(value, in: field) } }
        if let items = value.arrayValue { return .array(items.map { storable($0, in: field) }) }
        guard let text = value.stringValue else { return value }
        if field == "status", JobStatus(rawValue: text) == nil { return .string(JobStatus.inactive.rawValue) }
        if field.hasSuffix("Date"), Instant(input: text)?.isWritable != true {
            return text.hasPrefix("9999") ? "9999-12-31T23:59:59Z" : ""
        }
        return text.utf8.contains(0) ? .string(text.replacing("\0", with: "\u{FFFD}")) : value
    }

    /// The jobs of one request have the same dateCreated, which decides their order in lists.
    private static func markingBatches(_ jobs: [JSONObject]) -> [JSON] {
        var firstIDs: [String: JSON] = [:]
        return jobs.map { job in
            var job = job
            guard let created = job["dateCreated"]?.stringValue else { return .object(job) }
            job["batchId"] = firstIDs[created]
            firstIDs[created] = firstIDs[created] ?? job["id"]
            return .object(job)
        }
    }

    private mutating func placeholders(_ kind: String, for jobs: [JSON], besides rows: [JSON]) -> [JSON] {
        let ids = Set(jobs.compactMap { $0["\(kind)Id"]?.intValue }).subtracting(rows.map { $0.number("id") }).sorted()
        notes += ids.map { "jobs refer to \(kind) \($0), which the source does not list; the copy has a placeholder" }
        return ids.map { ["id": .int($0), "name": .string("Missing \(kind) \($0)"), "type": "webhook_url"] }
    }

    private mutating func project(_ row: JSON) -> JSONObject {
        var copy = secrets.cleaned(copy(row, Self.projectFields), kind: "project")
        // Names must be unique, and two may have differed only in their secrets.
        if let name = copy["name"]?.stringValue, copy["name"] != row["name"] {
            copy["name"] = .string("\(name) (\(row.number("id")))")
        }
        return copy
    }

    private mutating func executor(_ row: JSON) -> JSONObject {
        var copy = copy(row, Self.executorFields)
        let name = "executor \(row.number("id"))"
        if !["webhook_url", "cloud_function", "local"].contains(row.line("type")) {
            notes.append("\(name) has the unknown type '\(row.line("type"))'; the copy is a webhook executor")
            copy["type"] = "webhook_url"
        }
        if let url = row["cloudResourceUrl"]?.stringValue, !url.isEmpty { copy["cloudResourceUrl"] = .string(url) }
        if copy["type"] == "webhook_url" {
            let url = row["webhookUrl"]?.stringValue ?? ""
            if URLParts(url).userInfo != nil { notes.append("\(name): the login in the webhookUrl was removed") }
            copy["webhookUrl"] = .string("/__sink/executor-\(row.number("id"))\(HTTPAddress(url)?.target ?? "/")")
        }
        copy = secrets.cleaned(copy, kind: "executor")
        if let url = copy["cloudResourceUrl"]?.stringValue, let query = url.firstIndex(of: "?") {
            notes.append("\(name): the query of the cloudResourceUrl was removed")
            copy["cloudResourceUrl"] = .string(String(url[..<query]))
        }
        guard let target = copy["webhookUrl"]?.stringValue else { return copy }
        let kept = URLParts(target).queryItems.filter { $0.value != SecretRemoval.removed }.map(\.name)
        if !kept.isEmpty {
            notes.append("\(name): these query parameters of its URL were kept: \(kept.joined(separator: ", "))")
        }
        return copy
    }

    private mutating func job(_ row: JSON) -> JSONObject {
        var copy = copy(row, Self.jobFields)
        copy = secrets.cleaned(copy, kind: "job")
        // Only a job with this field loads whatever its values are.
        copy["dateCreated"] = copy["dateCreated"] ?? .string(WallClock().now.rfc3339())
        guard let spec = copy["spec"]?.stringValue else { return copy }
        // The real server lists no last run. Without one, `--profile server` would repeat the job's first run at once.
        if !copy.keys.contains("lastExecutionDate"),
            Instant(rfc3339: row.line("startDate")) ?? .epoch < WallClock().now
        {
            copy["lastExecutionDate"] = copy["dateCreated"]
        }
        guard (try? CronSpec(parsing: spec, dialect: .secondsFirst)) != nil else {
            notes.append("job \(row.number("id")): '\(spec)' is not valid seconds first, so it is copied unchanged")
            return copy
        }
        // The real server reads five fields as second to month. Six fields mean the same under every profile.
        let sixFields = spec.split(whereSeparator: \.isWhitespace).count == 5 ? spec + " *" : spec
        if sixFields != spec {
            notes.append(
                "job \(row.number("id")): the source reads '\(spec)' seconds first; the copy has '\(sixFields)'")
        }
        if (try? CronSpec(parsing: sixFields)) == nil { needsLibrarySyntax = true }
        copy["spec"] = .string(sixFields)
        return copy
    }
}
