import CivilTime

/// Keeps copied jobs from calling their executor's own URL, which may be production, while a test is set up.
///
/// Their runs succeed without a webhook. Runs that the test asks for, as with an advance, are sent as usual.
struct Muting {
    let api: Scheduler0
    let db: Database

    /// Mutes the jobs that the world has now.
    func begin() throws {
        api.shared.muted.copies = try ownURLs()
        api.shared.muted.duringSetUp = Set(api.shared.muted.copies.keys)
        try noteOverdueRuns()
    }

    /// Mutes the copies that a loaded state or a snapshot has brought back. Another seed may reuse their IDs.
    func reload() throws {
        let copies = api.shared.muted.copies
        api.shared.muted = MutedJobs(copies: copies)
        guard !copies.isEmpty else { return }
        api.shared.muted.duringSetUp = Set(try ownURLs().filter { copies[$0.key] == $0.value }.keys)
        try noteOverdueRuns()
    }

    func end() throws {
        if api.shared.forwarding == nil { try noteOverdueRuns() }
        api.shared.muted.copies = [:]
        api.shared.muted.duringSetUp = []
    }

    func mutes(_ run: Run<JobRuns.Job>) -> Bool {
        let isUnprompted = api.engine.advance == nil && api.shared.forwarding == nil
        let isInSetUp = isUnprompted && api.shared.muted.duringSetUp.contains(run.jobID)
        guard !run.isManual, isInSetUp || api.shared.muted.overdue[run.jobID] == run.dueAt else { return false }
        api.shared.muted.haveRun.insert(run.jobID)
        return true
    }

    /// The jobs that would call their executor's own URL, each with that URL.
    private func ownURLs() throws -> [Int64: String] {
        var urls: [Int64: String] = [:]
        let executors = try db.all("SELECT id, account_id FROM executors") { ($0[0] as Int64, $0[1] as Int64) }
        for (id, account) in executors {
            guard let executor = try StoredExecutor.find(id, account: account, in: db, evenDeleted: true),
                api.callsOwnURL(executor)
            else { continue }
            let jobs = try db.all("SELECT id FROM jobs WHERE executor_id = ?", [id]) { $0[0] as Int64 }
            for job in jobs { urls[job] = executor.webhookURL }
        }
        return urls
    }

    private func noteOverdueRuns() throws {
        let schedules = Schedules(engine: api.engine, db: db, source: JobRuns.number)
        for job in api.shared.muted.duringSetUp {
            guard let due = try schedules.find(job: job)?.dueAt, due <= api.engine.clock.latest else { continue }
            api.shared.muted.overdue[job] = due
        }
    }
}
