package import CivilTime
package import WireJSON

/// The future runs of one job.
package struct JobForecast {
    /// The job's ID in its API.
    package let job: JSON
    package let plan: JobPlan
    package var instants: [Instant]
    /// Whether the first of those belongs to a run that has begun.
    package let hasBegun: Bool
}

extension Engine {
    /// Forecasts the runs up to `limit`, at most `maximum` for each job. The forecast respects execution quotas,
    /// but includes neither retries nor jobs that a webhook's receiver may create.
    package func upcoming(until limit: Instant, each maximum: Int = .max) throws -> [JobForecast] {
        try store.access { db in
            try sources.keys.sorted().flatMap { number in
                guard let open = sources[number] else { return [JobForecast]() }
                return try upcoming(of: open(db), until: limit, each: maximum)
            }
        }
    }

    private func upcoming<Source: JobSource>(
        of source: Source, until limit: Instant, each maximum: Int
    ) throws -> [JobForecast] {
        var jobs: [JobForecast] = []
        var cache = PerScheduleCache<[Instant]>()
        var budgets: [Int64: (budget: any RunBudget, jobs: [Int])] = [:]
        for run in try source.planned(until: limit) {
            let instants = cache.value(of: run, source) {
                var instants: [Instant] = []
                var next: Instant? = run.dueAt
                while let instant = next, instant <= limit, instants.count < maximum {
                    instants.append(instant)
                    next = source.following(instant, of: run.job, now: instant)
                }
                return instants
            }
            if let budget = try source.budget(of: run.job) {
                budgets[budget.id, default: (budget, [])].jobs.append(jobs.count)
            }
            jobs.append(
                JobForecast(
                    job: try source.name(of: run.jobID), plan: source.plan(of: run.job), instants: instants,
                    hasBegun: run.hasBegun))
        }
        for (budget, paid) in budgets.values { Self.spend(budget, on: paid, &jobs) }
        return jobs.filter { !$0.instants.isEmpty }
    }

    /// Removes the runs that would exceed the quota that these jobs share.
    private static func spend(_ budget: any RunBudget, on indices: [Int], _ jobs: inout [JobForecast]) {
        var budget = budget
        guard indices.reduce(0, { $0 + Int64(jobs[$1].instants.count) }) > budget.left else { return }
        let runs = indices.flatMap { index in jobs[index].instants.map { (at: $0, index: index) } }
        for index in indices { jobs[index].instants = [] }
        for run in runs.sorted(by: { ($0.at, $0.index) < ($1.at, $1.index) }) {
            guard budget.pay(at: run.at) else { return }
            jobs[run.index].instants.append(run.at)
        }
    }
}
