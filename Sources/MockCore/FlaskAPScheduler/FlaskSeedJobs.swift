import APSchedulerTriggers
import CivilTime
import WireJSON

/// A seed's jobs in the API's own form: bodies of `POST /scheduler/jobs`, or rows of `GET /scheduler/jobs`.
struct FlaskSeedJobs {
    let api: FlaskAPScheduler
    let input: StateInput

    /// The fields that only the API's form has.
    private static let apiFields = Set(
        ["misfire_grace_time", "max_instances", "next_run_time", "jobstore", "replace_existing"]
            + [TriggerParameters.Kind.date, .interval, .cron].flatMap(\.parameters))
    /// The fields that both forms have.
    private static let commonFields: Set = ["id", "name", "func", "args", "kwargs", "trigger", "coalesce", "executor"]

    /// Whether only the API's form fits the row. In the stored form, the trigger is an object with a `type`.
    static func isInAPIForm(_ row: JSONObject) -> Bool {
        row["trigger"]?.objectValue == nil || row["func"]?.isNull == true
            || row.keys.contains(where: apiFields.contains)
    }

    /// Returns the pointers of the rows that fit both forms. It warns of rows in the stored form that get no grace
    /// time, because they are never too late.
    func rowsThatGetDefaults(of table: StateTable) throws -> Set<String> {
        let hasGraceTime = api.settings.jobDefaults.named.keys.contains("misfireGraceTime")
        var withDefaults: Set<String> = []
        var unlimited: [String] = []
        try eachRow(of: table) { row, pointer in
            // Every row of a saved state has the field `state`.
            guard !Self.isInAPIForm(row), row["misfireGraceTime"] == nil, row["state"] == nil else { return }
            let fitsBothForms = Self.commonFields.isSuperset(of: row.keys)
            if fitsBothForms { withDefaults.insert(pointer) }
            if !fitsBothForms || !hasGraceTime { unlimited.append(pointer) }
        }
        if let first = unlimited.first {
            warn(
                "the job has an unlimited grace time and never misfires, because its trigger is an object; give it a "
                    + "misfireGraceTime (the library's is 1, and null is unlimited)",
                at: unlimited.count == 1 ? first : "\(first) (the first of \(unlimited.count))")
        }
        return withDefaults
    }

    /// Adds each job as a request would, so the same defaults and rules apply.
    func add(rowsOf table: StateTable) throws {
        try eachRow(of: table) { row, pointer in
            guard Self.isInAPIForm(row) else { return }
            if let trigger = row["trigger"]?.stringValue, Self.isDescription(trigger) {
                let id = row["id"] ?? .null
                return warn(
                    "the job \(id.text) is left out, because the mock cannot run its trigger \(trigger); "
                        + "replace it with date, interval or cron jobs", at: pointer)
            }
            let request = FlaskRequest(api: api, db: input.db, id: "", body: .object(row))
            do {
                let job = try FlaskJobs.add(request, allowsNullFunction: true)
                if row["next_run_time"] != nil, row["timezone"] == nil { warnOfOtherZone(job, at: pointer) }
                warnOfStrings(in: row, at: pointer)
            } catch let problem as FlaskProblem {
                throw input.reader.fail(pointer, problem.response.notes.hint ?? problem.message)
            }
        }
    }

    private func eachRow(of table: StateTable, _ body: (JSONObject, _ pointer: String) throws -> Void) throws {
        _ = try input.source.rows(of: table.name) { index, json in
            if let row = json.objectValue { try body(row, "/\(table.name)/\(index)") }
        }
    }

    /// Tells a misspelt name from the text that the library lists for a trigger without one, such as `or[…]`,
    /// `CalendarIntervalTrigger(…)` or `<app.Sunset object at …>`.
    private static func isDescription(_ trigger: String) -> Bool { trigger.contains { "[(<".contains($0) } }

    /// The library accepts these strings, but they do not mean what they seem to mean in YAML.
    private func warnOfStrings(in row: JSONObject, at pointer: String) {
        for name in ["coalesce", "replace_existing"] {
            guard let value = row[name], value.stringValue != nil, value.isTruthy else { continue }
            warn("\(value.text) is a string, which counts as true; write true or false", at: "\(pointer)/\(name)")
        }
        if let text = row["args"]?.stringValue, text.count > 1 {
            warn("each character of a string is an argument of its own; write a list", at: "\(pointer)/args")
        }
        for name in ["id", "func", "executor"] where row[name]?.stringValue?.last?.isNewline == true {
            warn("the line break at its end is part of the value; in YAML, write >- or |-", at: "\(pointer)/\(name)")
        }
    }

    private func warn(_ message: String, at pointer: String) {
        let warning = "\(input.reader.file): at \(pointer): \(message)"
        api.shared.seededJobWarnings.append(warning)
        api.shared.hints.append(warning)
    }

    /// Warns if a cron job seems to come from another time zone. The API's responses omit a cron trigger's zone, so the
    /// only sign is the UTC offset of the job's next run.
    private func warnOfOtherZone(_ job: FlaskJob, at pointer: String) {
        guard case .cron(let trigger)? = api.trigger(job.trigger), let next = job.nextRun.flatMap(FlaskJob.moment),
            let local = ZonedTime(sinceEpoch: next.microsecondsSinceEpoch, clock: trigger.bounds.clock),
            local.offsetSeconds != next.offsetSeconds
        else { return }
        warn(
            "next_run_time \(next) is not in the scheduler's time zone, which the later runs follow; give the job a "
                + "timezone, or use the setting flaskTimezone", at: pointer)
    }
}
