import CivilTime
import Cron
import Scheduler0API

/// Stored specs that a restart reads differently, because it has another profile or other quirks.
struct RereadSpecs {
    let api: Scheduler0
    let db: Database

    /// Whether the spec is invalid under `quirks`, but valid under others.
    static func needsOtherQuirks(_ spec: String, than quirks: Set<Quirk>) -> Bool {
        let readings: [Set<Quirk>] = [[.cronLibrarySyntax], [.cronLibrarySyntax, .cronSecondsFirst]]
        return (try? quirks.storedCronSpec(spec)) == nil && readings.contains { (try? $0.storedCronSpec(spec)) != nil }
    }

    /// Replans the jobs whose next run fits only the other order of a spec's fields, and warns of them.
    func planAgain() throws {
        let other = TimetableCache(quirks: api.quirks.symmetricDifference([.cronSecondsFirst]))
        let specs = try db.all("SELECT DISTINCT spec FROM jobs WHERE spec <> '' ORDER BY spec") { $0[0] as String }
        let ambiguous = Set(specs.filter { other.spec($0) != nil && other.spec($0) != api.timetables.spec($0) })
        guard !ambiguous.isEmpty else { return }
        let schedules = Schedules(engine: api.engine, db: db, source: JobRuns.number)
        var example: StoredJob?
        for id in try schedules.waiting() {
            guard let job = try StoredJob.find(id, in: db), job.status == .active, ambiguous.contains(job.spec),
                let run = try schedules.find(job: id)?.runAt,
                // The real server's first run does not come from the spec.
                run != job.startDate ?? job.dateCreated,
                isNext(run, of: job, in: other), !isNext(run, of: job, in: api.timetables)
            else { continue }
            example = example ?? job
            // Replanning a job without a further run would end it, only because an option was forgotten.
            let planner = Planner(api: api, db: db)
            if planner.possibleRun(of: job) != nil { try planner.plan(job: id) }
        }
        guard let example else { return }
        let field = api.quirks.contains(.cronSecondsFirst) ? "second" : "minute"
        api.shared.hints.append(
            "jobs whose spec has five fields, such as job \(example.id), now run at other times, because the first "
                + "field is the \(field); to undo that, give the --profile and the quirks of the last start")
    }

    private func isNext(_ run: Instant, of job: StoredJob, in timetables: TimetableCache) -> Bool {
        let timetable = timetables.timetable(
            spec: job.spec, timezone: job.timezone, start: job.startDate, end: job.endDate)
        let earliest = min(run, api.engine.clock.now + Span(milliseconds: 1))
        return timetable.first(from: earliest, created: job.dateCreated, lastRun: job.lastRun) == run
    }
}
