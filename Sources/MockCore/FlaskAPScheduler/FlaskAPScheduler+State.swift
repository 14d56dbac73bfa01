import WireJSON

/// The Flask-APScheduler API's part of a state document.
extension FlaskAPScheduler {
    static let stateTables: [StateTable] = [.flaskJobs, .flaskFunctions, .flaskCalls]

    var stateTables: [StateTable] { Self.stateTables }
    var stateFields: [String] { ["flaskScheduler"] }

    func exportState(_ db: Database) -> JSONObject { ["flaskScheduler": overview] }

    func loadState(_ fields: StateFields, _ db: Database) throws {
        if let scheduler = try fields.setting("flaskScheduler", "FlaskScheduler") { try restore(scheduler, db) }
    }

    func loadRows(_ input: StateInput) throws -> Planning {
        let reader = input.reader
        let seedJobs = FlaskSeedJobs(api: self, input: input)
        let rowsWithDefaults = try seedJobs.rowsThatGetDefaults(of: .flaskJobs)
        try input.rows(of: .flaskJobs, except: FlaskSeedJobs.isInAPIForm) { row, pointer in
            row["name"] = row["name"] ?? row["id"]
            if rowsWithDefaults.contains(pointer) {
                for (name, value) in settings.jobDefaults.named where row[name] == nil {
                    row[name] = value
                }
            }
            try reader.check(row["state"], at: "\(pointer)/state", among: FlaskJob.State.allCases.map(\.rawValue))
            if let trigger = row["trigger"]?.objectValue {
                // The API rejects null for an interval's units, but a seed treats a null unit as omitted.
                let units = TriggerParameters.units.map(\.name)
                row["trigger"] = .object(JSONObject(trigger.filter { !$0.value.isNull || !units.contains($0.key) }))
            }
            do throws(TriggerProblem) {
                _ = try TriggerParameters(seed: row["trigger"] ?? .null).canonical(now: 0)
            } catch {
                throw reader.fail("\(pointer)/trigger", error.plainMessage)
            }
            try input.insert(row, into: .flaskJobs, pointer: pointer)
        }
        try input.rows(of: .flaskFunctions) { row, pointer in
            try reader.check(row["behaviour"] ?? [:], at: "\(pointer)/behaviour", as: "FunctionBehaviour")
            try input.insert(row, into: .flaskFunctions, pointer: pointer)
        }
        try input.rows(of: .flaskCalls) { try input.insert($0, into: .flaskCalls, pointer: $1) }
        return {
            try FlaskPlanner(api: self, db: input.db).planMissing()
            try self.releaseHeldJobs(input.db)
            try seedJobs.add(rowsOf: .flaskJobs)
        }
    }
}

extension StateTable {
    /// A trigger is `{"type": "interval", "seconds": 30}`, with the parameters that the API has.
    fileprivate static let flaskJobs = StateTable(
        name: "flaskJobs", table: "flask_jobs",
        columns: [
            id("number"), column("id", .text), column("name", .text), column("func", .text),
            column("args", .json, .null), column("kwargs", .json, .null), column("trigger", .json),
            column("nextRun", .text, .null), column("misfireGraceTime", .json, .null),
            column("maxInstances", .json, .text("1")), column("coalesce", .bool, .one),
            column("executor", .text, .text(FlaskSettings.defaultAlias)),
            column("jobStore", .text, .text(FlaskSettings.defaultAlias)), column("replaces", .bool, .no),
            column("state", .text, .text(FlaskJob.State.taken.rawValue)),
        ], order: "number")

    fileprivate static let flaskFunctions = StateTable(
        name: "flaskFunctions", table: "flask_functions", columns: [column("name", .text), column("behaviour", .json)],
        order: "name")

    fileprivate static let flaskCalls = StateTable(
        name: "flaskCalls", table: "flask_calls",
        columns: [
            id(), column("at", .instant), column("func", .text), column("jobId", .text), column("args", .json, .null),
            column("kwargs", .json, .null), column("endsAt", .instant, .now), column("failed", .bool, .no),
        ], order: "id")
}
