import ContractReport

/// Quirks that no request can decide safely and quickly.
extension Probe {
    static let withoutExperiment: [Probe] = [
        undecided("retries-of-retries", "needs a job that runs and calls a receiver"),
        undecided("five-fields-refused", "follows from cron-seconds-first"),
        undecided("attempts-are-paid", "needs a job that runs and calls a receiver"),
        undecided("idle-jobs-stay-idle", "needs a job's run time to pass"),
        undecided("no-leases", "needs a job's run time to pass"),
        undecided("executions-never-renewed", "shows only after a month"),
        undecided("months-of-thirty-days", "shows only after a month"),
        undecided("repeated-hour-runs-twice", "shows only when the clocks change"),
        undecided("unusual-clock-changes", "shows only when the clocks change"),
        undecided("cron-search-five-years", "never probed: the spec can stop the jobs of every account"),
        undecided("endless-cron-search", "never probed: the spec can stop the jobs of every account"),
        undecided("cleanup-retires-jobs", "never probed: it deactivates all jobs of the account"),
        undecided("platform-is-bedrock", "never probed: it needs another prompt, which costs money"),
        undecided("prompt-search-ignores-case", "never probed: it needs another prompt, which costs money"),
        undecided("prompt-sizes-last", "needs an exhausted AI quota or balance"),
        undecided("platform-models-cost", "needs an exhausted AI quota or balance"),
        undecided("followers-answer-twice", "needs the address of a follower node")
            .explains(
                row: 33, "a follower's redirect contains two JSON documents",
                [.init("cluster-states: * answers 302 when follower", .malformedBody)]),
        undecided("restore-keeps-clock", "never probed: a restore replaces the cluster's data"),
        undecided("backups-belong-to-system", "never probed: a backup leaves a file on the server")
            .explains(
                row: 106, "only account 1 can read the task of a backup",
                [.init("backups: an admin key can *", .wrongStatus(404))]),
        undecided("update-checks-admin-scope", "never probed: it asks for the scope admin"),
        undecided("model-names-keep-spaces", "never probed: it replaces the account's AI settings"),
        undecided("unknown-features-removed", "never probed: it removes a feature of the account")
            .explains(
                row: 121, "removing an unknown feature succeeds",
                [.init("features: removeFeatureFromAccount with *:99} is refused", .status(404, found: 204))]),
        undecided("any-path-is-restored", "never probed: a restore replaces the cluster's data")
            .explains(
                row: 123, "a restore accepts a path outside the backup folder",
                [.init("backups: restoreDatabase does not leave its folder", .status(400, found: 202))]),
        undecided("finished-jobs-crash-server", "never probed: the server would not start again"),
        undecided("reports-crash-server", "never probed: the server would not start again"),
        undecided("running-jobs-are-requeued", "never probed: it can crash the server"),
        undecided("feature-three-requeues-jobs", "never probed: adding feature 3 can crash the server"),
        undecided("quota-checked-after-attempt", "needs an exhausted execution quota"),
        undecided("finishing-sets-date-modified", "needs a job that runs"),
        undecided("outcomes-have-no-identity", "needs a job that runs")
            .explains(row: 124, "a run's outcome is logged without a uniqueId", []),
        undecided("runs-after-end-date", "needs a job that runs"),
        undecided("attempts-keep-their-request", "needs a job that runs and calls a receiver"),
        undecided("finished-jobs-are-rewritten", "needs a job that runs and calls a receiver"),
        undecided("test-invoke-retries", "needs a receiver that counts its calls"),
        undecided("new-jobs-are-unlisted", "a race, which a few requests cannot rule out"),
        undecided("patch-needs-trigger", "concerns Flask-APScheduler"),
        undecided("scheduler-never-recovers", "concerns Flask-APScheduler"),
    ]

    private static func undecided(_ quirk: String, _ reason: String) -> Probe {
        Probe(quirk) { _ in Result(.inconclusive, reason) }
    }
}
