import CivilTime

/// The jobs that were copied into a test's world before the test could say where webhooks go. See `Muting`.
struct MutedJobs {
    /// Empty once the test's set-up has ended.
    var duringSetUp: Set<Int64> = []
    /// The instant of each job's overdue run. It may wait behind other jobs' webhooks until after the set-up.
    var overdue: [Int64: Instant] = [:]
    /// The jobs that have run without their webhook.
    var haveRun: Set<Int64> = []
}
