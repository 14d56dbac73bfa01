import CivilTime
import ContractReport
import Cron
import HTTPSyntax
import MockServer
import Sockets
import UserInput
import WireJSON

/// A seed made from the API's rows. Only the fields named here are copied, so no unknown secret field can pass.
struct ExportedSeed: Sendable {
    private static let removed = "REMOVED"

    private(set) var json = JSON.null
    /// Where the copy departs from the source.
    private(set) var notes: [String] = []
    private let account: JSON
    private let keepsData: Bool
    /// They are also removed where the source repeats them under another name.
    private let known: KnownSecrets
    private var needsLibrarySyntax = false
    private var jobsWithSecrets: [Int64] = []

    /// - Parameter keepsData: Copies the data of jobs and the commands of executors with their secrets.
    init(account id: Int64, projects: [JSON], executors: [JSON], jobs: [JSON], keepsData: Bool) {
        account = .int(id)
        self.keepsData = keepsData
        known = Self.secrets(in: executors + jobs)
        var projects = projects.map { JSON.object(copy($0, "name description")) }
        var executors = executors.map { JSON.object(executor($0)) }
        let jobs = jobs.map { JSON.object(job($0)) }
        if let first = jobsWithSecrets.first {
            let others = jobsWithSecrets.count > 1 ? " and \(jobsWithSecrets.count - 1) more" : ""
            notes.append("job \(first)\(others): secrets in the data were replaced; --keep-data copies them")
        }
        projects += placeholders("project", for: jobs, besides: projects).map { .object(copy($0, "name")) }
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

    /// The named fields that have a value. The real server writes a missing date as the year 1.
    private func copy(_ row: JSON, _ fields: String) -> JSONObject {
        var copy: JSONObject = ["id": row["id"] ?? .null, "accountId": account]
        let empty: [JSON] = [.null, "", 0, false, [], "0001-01-01T00:00:00Z"]
        for field in "\(fields) createdBy dateCreated".split(separator: " ").map(String.init) {
            if let value = row[field], !empty.contains(value) { copy.append(field, value) }
        }
        return copy
    }

    private mutating func placeholders(_ kind: String, for jobs: [JSON], besides rows: [JSON]) -> [JSON] {
        let ids = Set(jobs.compactMap { $0["\(kind)Id"]?.intValue }).subtracting(rows.map { $0.number("id") }).sorted()
        notes += ids.map { "jobs refer to \(kind) \($0), which the source does not list; the copy has a placeholder" }
        return ids.map { ["id": .int($0), "name": .string("Missing \(kind) \($0)"), "type": "webhook_url"] }
    }

    private mutating func executor(_ row: JSON) -> JSONObject {
        var copy = copy(
            row, "name description tags type cloudProvider region webhookMethod command workingDir payloadAggregation")
        let name = "executor \(row.number("id"))"
        if !["webhook_url", "cloud_function", "local"].contains(row.shown("type")) {
            notes.append("\(name) has the unknown type '\(row.shown("type"))'; the copy is a webhook executor")
            copy["type"] = "webhook_url"
        }
        if removeSecrets(from: "command", of: &copy) {
            notes.append("\(name): secrets in its command were replaced; --keep-data copies them")
        }
        if let url = row["cloudResourceUrl"]?.stringValue, !url.isEmpty {
            copy["cloudResourceUrl"] = .string(SecretMask.shown(url: String(url.prefix { $0 != "?" })))
        }
        guard copy["type"] == "webhook_url" else { return copy }
        let target = HTTPAddress(row["webhookUrl"]?.stringValue ?? "")?.target ?? "/", masked = removing(target)
        if masked != target { notes.append("\(name): secrets in the query of its URL were replaced: \(masked)") }
        let kept = URLParts(masked).queryItems.filter { $0.value != Self.removed }.map(\.name)
        if !kept.isEmpty {
            notes.append("\(name): these query parameters of its URL were kept: \(kept.joined(separator: ", "))")
        }
        copy["webhookUrl"] = .string("/__sink/executor-\(row.number("id"))\(masked)")
        return copy
    }

    private func removing(_ text: String) -> String {
        SecretWalk(known: known) { $0.form == .number ? "0" : Self.removed }.rewrite(text)
    }

    private static func secrets(in rows: [JSON]) -> KnownSecrets {
        var known = KnownSecrets()
        let collector = SecretWalk { secret in
            known.add(secret.value, replacement: Double(secret.value) == nil ? removed : "0")
            return nil
        }
        for row in rows { _ = collector.rewrite(row.serialized()) }
        return known
    }

    /// Returns whether the field had a secret.
    private func removeSecrets(from field: String, of copy: inout JSONObject) -> Bool {
        guard !keepsData, let text = copy[field]?.stringValue, case let masked = removing(text), masked != text
        else { return false }
        copy[field] = .string(masked)
        return true
    }

    private mutating func job(_ row: JSON) -> JSONObject {
        var copy = copy(
            row,
            "projectId executorId spec data startDate endDate lastExecutionDate timezone timezoneOffset retryMax status"
        )
        if removeSecrets(from: "data", of: &copy) { jobsWithSecrets.append(row.number("id")) }
        guard let spec = copy["spec"]?.stringValue else { return copy }
        // The real server lists no last run. Without one, `--profile server` would repeat the job's first run at once.
        if !copy.keys.contains("lastExecutionDate"),
            Instant(rfc3339: row.shown("startDate")) ?? .epoch < WallClock().now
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
