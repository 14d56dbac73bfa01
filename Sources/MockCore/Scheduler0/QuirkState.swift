import Scheduler0API
import WireJSON

/// The state that quirks and faults keep between requests. It is not in the store, so a snapshot keeps a copy.
struct QuirkState {
    var fewerExecutions = RealQuotaDeficit()
    /// The key is the ID of an account.
    var otherJobs: [Int64: OtherJobs.State] = [:]
    /// Accounts that have paid for a prompt with a token: see `Quirk.promptsCostNoToken`.
    var tokenSpenders: Set<Int64> = []
    /// The specs that the mock itself has suggested to clients of level 1.0.
    private(set) var promptSpecs: Set<String> = []
    /// For each task, the state change to return next in place of the task: see `Quirk.taskEventsFirst`.
    var taskEvents: [Int64: TaskState] = [:]
    var unlistedJobs = UnlistedJobs()
    /// For each executor, its updates since it was last read: see `Quirk.executorUpdateAnswersFirst`.
    var unreadUpdates: [Int64: Int] = [:]
    /// The one-time jobs that a report has made inactive, which it does not on the real server.
    var reportedJobs: Set<Int64> = []
    /// For each job, its first report that crashes the real server while the job is active.
    var fatalReports: [Int64: StandingWarnings.Warning] = [:]
    /// The warnings that can be withdrawn, by the ID of their job.
    var warnedJobs: [Quirk: [Int64: StandingWarnings.Warning]] = [:]

    mutating func note(_ jobs: [PromptPipeline.GeneratedJob]) {
        if promptSpecs.count >= 10_000 { promptSpecs = [] }
        promptSpecs.formUnion(jobs.compactMap { $0.json["cronExpression"]?.stringValue })
    }
}
