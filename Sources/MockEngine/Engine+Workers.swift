/// A run that holds the clock until its local executor (its "worker") reports a result. Like a run whose webhook is
/// being handled, it is stored as in flight, so a world that is reopened attempts it again.
package struct AwaitedRun {
    let source: Int64
    package let job: Int64
    package let executor: Int64
}

extension Engine {
    /// Whether the current advance holds the clock for this executor's runs.
    package func waits(for executor: Int64) -> Bool {
        guard let advance, advance.waitsForWorkers, !advance.isSuperseded else { return false }
        return !advance.timedOutExecutors.contains(executor)
    }

    /// Ends the job's awaited run, if it has one. The caller logs the outcome.
    package func endAwaitedRun<Source: JobSource>(
        of job: Int64, _ outcome: Outcome, _ source: Source, _ db: Database
    ) throws {
        guard let index = awaitedRuns.firstIndex(where: { $0.source == Source.number && $0.job == job }),
            let run = try source.find(job)
        else { return }
        awaitedRuns.remove(at: index)
        try Firing(engine: self, db: db, source: source).finish(run, outcome)
    }

    /// Stops waiting for the runs that can no longer expect a report. One run is enough to hold the clock, so this
    /// usually looks no further than the first that is still awaited.
    package func releaseAwaitedRuns(checkingAll: Bool = false) throws {
        var index = 0
        while index < awaitedRuns.count, index == 0 || checkingAll, let open = sources[awaitedRuns[index].source] {
            let isReleased = try store.access { db in try release(awaitedRuns[index], open(db), db) }
            if isReleased { awaitedRuns.remove(at: index) } else { index += 1 }
        }
    }

    private func release<Source: JobSource>(_ awaited: AwaitedRun, _ source: Source, _ db: Database) throws -> Bool {
        guard let run = try source.find(awaited.job) else { return true }
        if !source.goesOn(run) {
            try transaction(db) { try Firing(engine: self, db: db, source: source).finish(run, nil) }
            return true
        }
        if waits(for: awaited.executor), source.worker(of: run.job) == awaited.executor { return false }
        try Schedules(engine: self, db: db, source: Source.number).attemptAgain(job: awaited.job)
        return true
    }
}
