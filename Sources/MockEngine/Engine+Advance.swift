package import CivilTime
package import WireJSON

/// A move of a frozen clock that is in progress.
package struct Advance {
    package let from: Instant
    package let target: Instant
    /// The number of consecutive steps that failed with a database error.
    package var failures = 0
    /// Whether a backup was restored during the advance, which then ends at the restored clock's time.
    package internal(set) var isSuperseded = false
    /// Whether the clock stays at each run of a local executor until its result is reported.
    package var waitsForWorkers = false
    /// The executors that did not report in time. This advance does not wait for them again.
    package var timedOutExecutors: Set<Int64> = []
    /// If this is set, the clock runs on afterwards. The real time that the advance has taken counts too, so that
    /// a replay gives the same times.
    package var runsOn: (rate: Int64, since: Instant)?

    package init(from: Instant, target: Instant) { (self.from, self.target) = (from, target) }
}

/// A job that has lost its next run during an advance.
struct StoppedJob: Hashable {
    let source: Int64
    let id: Int64
    /// The job's ID in its API. It is kept here because the job may be deleted before the advance ends.
    let name: JSON
}

extension Engine {
    package enum Step {
        /// More events are due, so call `step` again.
        case more
        /// Deliveries are pending. Send them and pass each outcome to `settle`, then call `step` again.
        case deliveries
        /// Runs are waiting for reports from local executors. Call `step` again when none is waiting.
        case workers
        case finished
    }

    /// Runs the next batch of about `atMost` events of an advance. If the store fails, the clock stays at the last
    /// instant that was committed.
    package func step(_ advance: Advance, atMost: Int) throws -> Step {
        try recordCompleted()
        try releaseAwaitedRuns()
        let ran = try runDue(upTo: advance.target, atMost: atMost)
        if self.advance?.isSuperseded == true { return .finished }
        if !deliveries.isEmpty { return .deliveries }
        if ran >= atMost { return .more }
        if !awaitedRuns.isEmpty { return .workers }
        try store.access { db in
            try transaction(db) {
                clock.set(.frozen(advance.target))
                try saveClock(db)
            }
        }
        return .finished
    }

    /// The first thousand jobs that lost their next run during the advance, each with the reason.
    package func stoppedJobs() throws -> [(job: JSON, reason: String)] {
        try store.access { db in
            var seen: Set<StoppedJob> = []
            return try stopped.filter { seen.insert($0).inserted }.compactMap { job in
                try sources[job.source]?(db).reason(job.id).map { (job.name, $0) }
            }
        }
    }

    /// Counts the planned runs up to `target`, and stops once there are more than `enough`. If the result is at most
    /// `enough`, it may be an upper bound instead of the exact count.
    package func countRuns(until target: Instant, enough: Int) throws -> Int {
        try store.access { db in
            var count = 0
            for number in sources.keys.sorted() where count <= enough {
                guard let open = sources[number] else { continue }
                count += try runs(of: open(db), until: target, enough: enough - count, db)
            }
            return count
        }
    }

    private func runs<Source: JobSource>(
        of source: Source, until target: Instant, enough: Int, _ db: Database
    ) throws -> Int {
        let seconds = max(0, (target - clock.latest).milliseconds / 1000)
        let jobs = try db.count(
            "SELECT COUNT(*) FROM schedules WHERE source = ? AND due_at <= ?", [Source.number, target])
        // If the jobs cannot exceed `enough` even at their maximum rate, as in most advances, skip the exact count.
        let (bound, overflows) = jobs.multipliedReportingOverflow(by: (seconds + 1) * Source.maximumRunsPerSecond)
        if !overflows, bound <= Int64(enough) { return Int(bound) }
        var count = 0
        var cache = PerScheduleCache<Int>()
        for run in try source.planned(until: target) where count <= enough {
            count += cache.value(of: run, source) {
                var runs = 0
                var next: Instant? = run.dueAt
                while let instant = next, instant <= target, runs <= enough {
                    runs += 1
                    next = source.following(instant, of: run.job, now: instant)
                }
                return runs
            }
        }
        return count
    }
}
