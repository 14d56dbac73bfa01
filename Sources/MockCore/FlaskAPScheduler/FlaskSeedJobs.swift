import APSchedulerTriggers
import CivilTime
import WireJSON

/// A seed's jobs in the API's own form: bodies of `POST /scheduler/jobs`, or rows of `GET /scheduler/jobs`.
struct FlaskSeedJobs {
    let api: FlaskAPScheduler
    let input: StateInput

    /// The options that a state document spells differently.
    private static let apiOptions = [
        "misfire_grace_time", "max_instances", "next_run_time", "jobstore", "replace_existing",
    ]

    /// Tells the two forms apart. A state document's trigger is always an object, whereas the API's is usually a name.
    /// A row with an object is in the API's form only if it has one of `apiOptions`.
    static func isInAPIForm(_ row: JSONObject) -> Bool {
        row["trigger"]?.objectValue == nil || row.keys.contains(where: apiOptions.contains)
    }

    /// Adds each job as a request would, so the same defaults and rules apply.
    func add(rowsOf table: StateTable) throws {
        _ = try input.source.rows(of: table.name) { index, json in
            guard let row = json.objectValue, Self.isInAPIForm(row) else { return }
            let pointer = "/\(table.name)/\(index)"
            let request = FlaskRequest(api: api, db: input.db, id: "", body: json)
            do {
                let job = try FlaskJobs.add(request)
                if row["next_run_time"] != nil, row["timezone"] == nil { warnOfOtherZone(job, at: pointer) }
            } catch let problem as FlaskProblem {
                throw input.reader.fail(pointer, problem.response.notes.hint ?? problem.words)
            }
        }
    }

    /// Warns if a cron job seems to come from another time zone. The API's responses omit a cron trigger's zone, so the
    /// only sign is the UTC offset of the job's next run.
    private func warnOfOtherZone(_ job: FlaskJob, at pointer: String) {
        guard case .cron(let trigger)? = api.trigger(job.trigger), let next = job.nextRun.flatMap(FlaskJob.moment),
            let local = ZonedTime(sinceEpoch: next.microsecondsSinceEpoch, clock: trigger.bounds.clock),
            local.offsetSeconds != next.offsetSeconds
        else { return }
        api.shared.hints.append(
            "\(input.reader.file): at \(pointer): next_run_time \(next) is not in the scheduler's time zone, which the "
                + "later runs follow; give the job a timezone, or use the setting flaskTimezone")
    }
}
