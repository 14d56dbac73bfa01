import CivilTime

/// The jobs that were copied into a test's world before the test could say where webhooks go. See `Muting`.
struct MutedJobs {
    /// The URL of each copied job's executor. It is emptied once the test's set-up has ended.
    var copies: [Int64: String] = [:]
    /// The IDs of the copied jobs that the world still has. It too is emptied when the set-up ends.
    var duringSetUp: Set<Int64> = []
    /// The instant of each job's overdue run. It may wait behind other jobs' webhooks until after the set-up.
    var overdue: [Int64: Instant] = [:]
    /// The jobs that have run without their webhook.
    var haveRun: Set<Int64> = []
}
