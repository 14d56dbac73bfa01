import Cron
import WireJSON

/// Stored jobs whose spec is invalid after a restart or a load, because a quirk decides how a spec is read. They are
/// held: they keep their status, and are not planned until the spec is valid again.
extension Scheduler0 {
    private static let heldJobsKey = "held_jobs"

    /// The System account may store any spec. One that no quirk makes valid counts as no spec there.
    func mustHold(_ job: StoredJob) -> Bool {
        guard !job.spec.isEmpty, timetables.spec(job.spec) == nil else { return false }
        return job.accountID != Accounts.systemID || RereadSpecs.needsOtherQuirks(job.spec, than: quirks)
    }

    func holdUnrunnableJobs(_ db: Database) throws {
        let schedules = Schedules(engine: engine, db: db, source: jobSource)
        try hold(jobsToHold(db).filter { try schedules.find(job: $0.id)?.dueAt != nil }.map(\.id), db)
    }

    /// Holds the jobs of a state document, which does not say which of them were held. Returns their IDs.
    func holdLoadedJobs(_ db: Database) throws -> Set<Int64> {
        let jobs = try jobsToHold(db).map(\.id)
        try hold(jobs, db)
        return Set(jobs)
    }

    func hold(_ jobs: [Int64], _ db: Database) throws {
        guard !jobs.isEmpty else { return }
        let schedules = Schedules(engine: engine, db: db, source: jobSource)
        for job in jobs {
            let schedule = try schedules.find(job: job)
            if let schedule, schedule.dueAt == nil { continue }
            try schedules.change(job: job, next: nil, version: schedule?.version ?? 1)
        }
        try keep(heldJobs: Set(heldJobs(db) + jobs).sorted(), db)
    }

    private func jobsToHold(_ db: Database) throws -> [StoredJob] {
        let specs = try db.all("SELECT DISTINCT spec FROM jobs WHERE date_deleted IS NULL AND spec <> ''") {
            $0[0] as String
        }
        let ids = try specs.filter { timetables.spec($0) == nil }.flatMap { spec in
            try db.all("SELECT id FROM jobs WHERE spec = ?", [spec]) { $0[0] as Int64 }
        }
        return try ids.compactMap { try StoredJob.find($0, in: db) }.filter(mustHold)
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
