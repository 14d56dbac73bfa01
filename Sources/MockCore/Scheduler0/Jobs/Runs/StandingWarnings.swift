import CivilTime

/// Keeps the warnings that predict what the real server will do with one job. Such a warning goes only if the client
/// changes that job itself, and in time.
struct StandingWarnings {
    struct Warning {
        let sentence: String
        /// A change is in time before this instant.
        let deadline: Instant
        /// It is also in time until this executor has made so many pulls.
        var pullLimit: (executor: Int64, pulls: Int64)?
    }

    let api: Scheduler0
    let db: Database

    /// A job that has a warning of this quirk keeps it, with its deadline.
    func give(_ quirk: Quirk, _ warning: Warning, of job: Int64) {
        api.meets(quirk, warning.sentence)
        guard api.quirkState.warnedJobs[quirk]?[job] == nil else { return }
        api.quirkState.warnedJobs[quirk, default: [:]][job] = warning
    }

    /// The difference goes with the last of its jobs. Until then it names one to which it still applies.
    func withdraw(_ quirks: Quirk..., of job: Int64) throws {
        for quirk in quirks {
            guard let warning = api.quirkState.warnedJobs[quirk]?[job], try isInTime(warning) else { continue }
            api.quirkState.warnedJobs[quirk]?[job] = nil
            api.differences.replace(example: warning.sentence) {
                api.quirkState.warnedJobs[quirk]?.max { $0.key < $1.key }?.value.sentence
            }
        }
    }

    /// Warns again of what a snapshot has brought back.
    static func restate(in api: Scheduler0) {
        for (quirk, warnings) in api.quirkState.warnedJobs.sorted(by: { $0.key.name < $1.key.name })
        where !api.differences.entries.contains(where: { $0.difference.name == quirk.name }) {
            if let newest = warnings.max(by: { $0.key < $1.key }) { api.meets(quirk, newest.value.sentence) }
        }
    }

    private func isInTime(_ warning: Warning) throws -> Bool {
        try api.engine.clock.now < warning.deadline
            || warning.pullLimit.map { try Leases.pulls(of: $0.executor, db) < $0.pulls } ?? false
    }
}
