import CivilTime

/// Keeps the warnings that predict what the real server will do with a job, so that they go when the client prevents it.
struct StandingWarnings {
    struct Warning {
        let sentence: String
        /// When the prediction comes true, after which it stays.
        let dueAt: Instant?
        /// Whether the job is paused, so that the warning does not apply for now.
        var isSuspended: Bool
    }

    let api: Scheduler0

    /// Notes that a warning is about this job. The caller gives it, unless it is suspended.
    func remember(_ quirk: Quirk, of job: Int64, _ sentence: String, dueAt: Instant? = nil, isSuspended: Bool = false) {
        if let old = api.quirkState.warnedJobs[quirk]?[job], old.sentence != sentence, isShown(old) {
            api.differences.reword(quirk, sentence)
        }
        api.quirkState.warnedJobs[quirk, default: [:]][job] = Warning(
            sentence: sentence, dueAt: dueAt, isSuspended: isSuspended)
    }

    func withdraw(_ quirk: Quirk, of job: Int64) { change(quirk, of: job) { $0 = nil } }

    func withdrawAll(of job: Int64) {
        for quirk in Array(api.quirkState.warnedJobs.keys) { withdraw(quirk, of: job) }
    }

    func suspendAll(of job: Int64) {
        for quirk in Array(api.quirkState.warnedJobs.keys) { change(quirk, of: job) { $0?.isSuspended = true } }
    }

    /// Warns again, because the job is active again.
    func resume(_ quirk: Quirk, of job: Int64) {
        guard let warning = open(quirk, of: job), warning.isSuspended else { return }
        api.warn(quirk, warning.sentence)
        remember(quirk, of: job, warning.sentence, dueAt: warning.dueAt)
    }

    private func isShown(_ warning: Warning) -> Bool {
        api.differences.entries.contains { $0.difference.sentence == warning.sentence }
    }

    private func open(_ quirk: Quirk, of job: Int64) -> Warning? {
        guard let warning = api.quirkState.warnedJobs[quirk]?[job] else { return nil }
        return warning.dueAt.map { $0 > api.engine.clock.now } ?? true ? warning : nil
    }

    /// The difference goes with the last of its jobs. Until then it names one to which it still applies.
    private func change(_ quirk: Quirk, of job: Int64, _ change: (inout Warning?) -> Void) {
        guard let old = open(quirk, of: job) else { return }
        change(&api.quirkState.warnedJobs[quirk, default: [:]][job])
        guard isShown(old) else { return }
        let others = api.quirkState.warnedJobs[quirk, default: [:]].lazy.filter { !$0.value.isSuspended }
        guard let other = others.max(by: { $0.key < $1.key }) else {
            return api.differences.withdraw(quirk, count: .max)
        }
        api.differences.reword(quirk, other.value.sentence)
    }
}
