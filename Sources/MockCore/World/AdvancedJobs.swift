import CivilTime
import WireJSON

/// Handles `GET /__admin/clock/advance`. Its cost depends on the jobs that ran, and not on the others.
struct AdvancedJobs {

    /// The number of runs that had begun before the advance.
    private let continued: Int
    /// The data of the jobs that were due, for those that the advance deletes.
    private let data: [JSON: String]

    /// Call this before the advance begins.
    init(of world: World, until target: Instant) throws {
        let jobs = try world.engine.store.access { db in
            try world.apis.flatMap { api in
                let schedules = Schedules(engine: world.engine, db: db, source: api.jobSource)
                return try api.summaries(of: schedules.begun(orDueBy: target), db)
            }
        }
        continued = jobs.count { $0.schedule?.hasBegun == true }
        data = Dictionary(jobs.map { ($0.id, $0.data) }) { $1 }
    }

    /// The jobs with a run that has ended during the advance or is unfinished. The deleted ones are last.
    func json(_ tally: RunTally, in world: World) throws -> JSON {
        let existing = try world.engine.store.access { db in
            try world.apis.flatMap { api in
                let unfinished = try Schedules(engine: world.engine, db: db, source: api.jobSource).begun()
                let finished = tally.jobs.keys.filter { $0.source == api.jobSource }.map(\.number)
                return try api.summaries(of: Set(unfinished + finished).sorted(), db)
            }
        }
        var counts: [JSON: (succeeded: Int, failed: Int)] = [:]
        var listed = Set(existing.map(\.id))
        var deleted: [JSON] = []
        for (_, job) in tally.jobs.sorted(by: { ($0.key.source, $0.key.number) < ($1.key.source, $1.key.number) }) {
            counts[job.name, default: (0, 0)].succeeded += job.progress.succeeded
            counts[job.name, default: (0, 0)].failed += job.progress.failed
            guard listed.insert(job.name).inserted else { continue }
            deleted.append(["id": job.name, "data": .string(data[job.name] ?? "(deleted)")])
        }
        let rows = JobLabels.added(to: existing.map(\.json) + deleted).enumerated().map { index, job -> JSON in
            let id = job["id"] ?? .null
            var row: JSONObject = [
                "jobId": id, "label": job["label"] ?? "", "succeeded": .int(Int64(counts[id]?.succeeded ?? 0)),
                "failed": .int(Int64(counts[id]?.failed ?? 0)),
            ]
            if index < existing.count { row["job"] = job }
            return .object(row)
        }
        return ["continued": .int(Int64(continued)), "jobs": .array(rows)]
    }
}
