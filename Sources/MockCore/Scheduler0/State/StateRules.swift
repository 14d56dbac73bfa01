import CivilTime
import Cron
import Scheduler0API
import WireJSON

/// Validates the rows of a seed beyond the types of their fields.
struct StateRules {
    let reader: StateReader
    let db: Database
    let quirks: Set<Quirk>

    func check(_ row: JSONObject, of table: StateTable, pointer: String) throws {
        switch table.name {
        case "accounts":
            try reader.check(row["apiLevel"], at: "\(pointer)/apiLevel", among: APILevel.allCases.map(\.rawValue))
        case "aiSettings": try checkModels(row["activeModels"] ?? [], "\(pointer)/activeModels")
        case "executors":
            try reader.check(row["type"], at: "\(pointer)/type", among: ExecutorType.allCases.map(\.rawValue))
        case "outcomes": try reader.check(row["script"] ?? [:], at: "\(pointer)/script", as: "OutcomeScript")
        case "jobs": try checkJob(row, pointer)
        case "executions":
            // With the quirk any-report-state, a reported execution may have any state.
            if row["uniqueId"] == nil, let state = row["state"]?.intValue, !(0...2).contains(state) {
                throw reader.fail("\(pointer)/state", "\(state) is not a number from 0 to 2")
            }
            if row["uniqueId"] == "" { throw reader.fail("\(pointer)/uniqueId", "may not be empty") }
        default: break
        }
    }

    /// Throws an error that names the missing row, if the database has rejected this row for referring to one.
    func checkReferences(_ row: JSONObject, pointer: String, in source: StateSource) throws {
        for kind in ["account", "project", "executor", "job"] {
            guard let id = row["\(kind)Id"]?.intValue,
                try db.count("SELECT COUNT(*) FROM \(kind)s WHERE id = ?", [id]) == 0
            else { continue }
            var remedy = "add it to \"\(kind)s\""
            if !source.has("extends"), kind != "job" {
                remedy =
                    "a seed replaces the quickstart world, so \(remedy), or write extends: quickstart for that world's rows"
            }
            throw reader.fail("\(pointer)/\(kind)Id", "there is no \(kind) \(id); \(remedy)")
        }
    }

    /// Returns the indices of hand-written webhook executors that have no URL, so that every run would fail. An
    /// exported executor always has `webhookUrl` and `dateCreated`, and so is never included.
    func executorsWithoutURL(in source: StateSource) throws -> [Int] {
        var places: [Int] = []
        _ = try source.rows(of: "executors") { index, row in
            let url = row["webhookUrl"]?.stringValue
            guard row["type"] == "webhook_url", url == nil || url == "" && row["dateCreated"] == nil,
                try db.count("SELECT COUNT(*) FROM outcome_scripts WHERE executor_id = ?", [row["id"]?.intValue ?? 0])
                    == 0
            else { return }
            places.append(index)
        }
        return places
    }

    /// Finds a value that a new job may not have. It is an error in a hand-written row. A row with a `dateCreated` was
    /// stored by some server, and loads with a warning that names the `effect`.
    func flaw(ofJob row: JSONObject) -> (field: String, reason: String, effect: String)? {
        if let spec = row["spec"]?.stringValue, !spec.isEmpty {
            do { _ = try quirks.storedCronSpec(spec) } catch {
                let needsQuirks = RereadSpecs.needsOtherQuirks(spec, than: quirks)
                let remedy = needsQuirks ? "the --profile and the quirks that it was created under" : "another spec"
                return ("/spec", error.description, "needs \(remedy)")
            }
        } else if StateReader.isNoDate(row["startDate"] ?? "") {
            return ("", "a job needs a spec or a startDate", "never runs")
        }
        if let zone = row["timezone"]?.stringValue, Zone(identifier: zone) == nil {
            return ("/timezone", "\"\(zone)\" is not an IANA time zone", "runs in UTC")
        }
        guard let retries = row["retryMax"]?.intValue, !(0...15).contains(retries) else { return nil }
        return ("/retryMax", "\(retries) is not a number from 0 to 15", retries < 0 ? "is not retried" : "keeps it")
    }

    private func checkModels(_ models: JSON, _ pointer: String) throws {
        let isList = models.arrayValue?.allSatisfy {
            $0.objectValue?.count == 2 && $0["provider"]?.stringValue != nil && $0["model"]?.stringValue != nil
        }
        guard isList == true else { throw reader.fail(pointer, "is not a list of {\"provider\", \"model\"}") }
    }

    private func checkJob(_ row: JSONObject, _ pointer: String) throws {
        let statuses = JobStatus.allCases.map(\.rawValue) + (row["dateDeleted"] == nil ? [] : [StoredJob.deletedStatus])
        try reader.check(row["status"], at: "\(pointer)/status", among: statuses)
        // With the quirk system-account-unchecked the API stores any job of account 1, and its export has to load.
        if row["accountId"]?.intValue == Accounts.systemID, row["dateCreated"] != nil { return }
        if row["dateCreated"] == nil, let flaw = flaw(ofJob: row) {
            throw reader.fail(pointer + flaw.field, flaw.reason)
        }
        for (key, table) in [("projectId", "projects"), ("executorId", "executors")] {
            guard let id = row[key]?.intValue, let account = row["accountId"]?.intValue else { continue }
            let owner = try db.first("SELECT account_id FROM \(table) WHERE id = ?", [id]) { $0[0] as Int64 }
            guard let owner, owner != account else { continue }
            throw reader.fail("\(pointer)/\(key)", "\(id) belongs to account \(owner), not to \(account)")
        }
    }
}
