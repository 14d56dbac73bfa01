import Cron
import WireJSON

/// Stored jobs whose spec is invalid after a restart, because a quirk decides how a spec is read.
extension Scheduler0 {
    private static let heldJobsKey = "held_jobs"

    func holdUnrunnableJobs(_ db: Database) throws {
        let specs = try db.all("SELECT DISTINCT spec FROM jobs WHERE date_deleted IS NULL AND spec <> ''") {
            $0[0] as String
        }
        let schedules = Schedules(engine: engine, db: db, source: jobSource)
        var held = try heldJobs(db)
        for spec in specs where timetables.spec(spec) == nil {
            for job in try db.all("SELECT id FROM jobs WHERE spec = ?", [spec], { $0[0] as Int64 }) {
                guard let schedule = try schedules.find(job: job), schedule.dueAt != nil else { continue }
                try schedules.change(job: job, next: nil, version: schedule.version)
                held.append(job)
            }
        }
        if !held.isEmpty { try keep(heldJobs: held, db) }
    }

    func releaseHeldJobs(_ db: Database) throws {
        let held = try heldJobs(db)
        guard !held.isEmpty else { return }
        let stillHeld = try held.filter { try hasInvalidSpec($0, db) }
        for job in Set(held).subtracting(stillHeld).sorted() { try Planner(api: self, db: db).plan(job: job) }
        try keep(heldJobs: stillHeld, db)
    }

    func stateNotices(_ db: Database) throws -> [String] {
        guard let job = try heldJobs(db).first(where: { try hasInvalidSpec($0, db) }) else { return [] }
        return [
            "jobs whose spec is invalid under these settings, such as job \(job), are kept from an earlier start, but "
                + "do not run: give the --profile and the quirks of that start"
        ]
    }

    private func hasInvalidSpec(_ job: Int64, _ db: Database) throws -> Bool {
        guard let spec = try StoredJob.find(job, in: db)?.spec else { return false }
        return !spec.isEmpty && timetables.spec(spec) == nil
    }

    private func heldJobs(_ db: Database) throws -> [Int64] {
        guard let text = try engine.value(Self.heldJobsKey, db) else { return [] }
        return try JSON.parse(text).arrayValue?.compactMap(\.intValue) ?? []
    }

    private func keep(heldJobs: [Int64], _ db: Database) throws {
        try engine.keep(Self.heldJobsKey, JSON.array(heldJobs.map(JSON.int)).text, db)
    }
}
