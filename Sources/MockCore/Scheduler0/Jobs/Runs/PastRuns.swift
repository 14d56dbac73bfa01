import CivilTime

/// An in-memory index of each job's finished runs, for the timeline and the job list.
///
/// It reads the execution log on first use, and only new rows after that. A million runs can then be scanned in
/// milliseconds, and a world that never shows them has no cost.
struct PastRuns {
    private enum Column: Int, SelectedColumn {
        case id, jobID, state, lastExecution, dateCreated
    }

    /// The runs by job ID, each list in order of time.
    private(set) var jobs: [Int64: [PastRun]] = [:]
    private var count = 0
    private var lastID: Int64 = 0
    /// The limit on runs in memory, which take 16 bytes each.
    private static let most = 2_000_000

    mutating func readNews(_ db: Database, _ options: WorldOptions) throws {
        if try db.count("SELECT MAX(id) FROM executions") < lastID { self = PastRuns() }
        _ = try db.all(
            "SELECT \(Column.list) FROM executions WHERE id > ? AND state > 0 ORDER BY id", [lastID]
        ) { row in
            let row = row.named(Column.self)
            lastID = row[.id]
            // A result without a time counts for the moment of its report.
            let time: Instant? = row[.lastExecution]
            if time == nil, options.usesOldRule(.reportsAreOnlyAdded) { return }
            let at = time ?? row[.dateCreated] as Instant
            add(row[.jobID], at, succeeded: row[.state] as Int64 == Outcome.success.rawValue)
        }
        if count > Self.most { forgetOldest() }
    }

    private mutating func add(_ job: Int64, _ at: Instant, succeeded: Bool) {
        if Self.add(PastRun(at: at, succeeded: succeeded, attempts: 1), to: &jobs[job, default: []]) { count += 1 }
    }

    /// Returns false if the entry is merged into the last run as a retry: that run has the same time and has failed.
    private static func add(_ entry: PastRun, to runs: inout [PastRun]) -> Bool {
        let last = runs.count - 1
        guard last >= 0, runs[last].at >= entry.at else {
            runs.append(entry)
            return true
        }
        if runs[last].at == entry.at, !runs[last].succeeded {
            runs[last].succeeded = entry.succeeded
            runs[last].attempts = min(runs[last].attempts, 254) + 1
            return false
        }
        // The run is out of order, as after the clock was set back.
        runs.insert(entry, at: firstIndex(in: runs, from: entry.at))
        return true
    }

    private mutating func forgetOldest() {
        for (job, runs) in jobs { jobs[job] = Array(runs.suffix((runs.count + 1) / 2)) }
        count = jobs.values.reduce(0) { $0 + $1.count }
    }

    /// The runs of a job from one instant to another, both included.
    func runs(of job: Int64, from: Instant, to: Instant) -> ArraySlice<PastRun> {
        guard let runs = jobs[job] else { return [] }
        let start = Self.firstIndex(in: runs, from: from)
        return runs[start...].prefix(Self.firstIndex(in: runs, from: to + Span(milliseconds: 1)) - start)
    }

    private static func firstIndex(in runs: [PastRun], from instant: Instant) -> Int {
        var (low, high) = (0, runs.count)
        while low < high {
            let middle = (low + high) / 2
            if runs[middle].at < instant { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
