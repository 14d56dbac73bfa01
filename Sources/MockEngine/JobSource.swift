package import CivilTime
package import WireJSON

/// Supplies the jobs of one API to the engine. The source says which jobs are due, how they run and when they run next.
/// The engine handles ordering, retries and deliveries.
///
/// An instance serves one batch of runs, inside that batch's transaction.
package protocol JobSource: AnyObject {
    /// The API's own data about a job.
    associatedtype Job

    /// Identifies this API in the column `schedules.source`.
    static var number: Int64 { get }
    /// The maximum number of runs that one job can have in a second. It lets most advances skip counting their runs.
    static var maximumRunsPerSecond: Int64 { get }

    /// Converts the engine's number for a job to the job's ID in its API.
    func name(of job: Int64) throws -> JSON

    /// The runs due at `instant` whose sequence number is below `sequence`, in firing order.
    func due(at instant: Instant, before sequence: Int64, limit: Int) throws -> [Run<Job>]
    /// The job's current or next run, or nil if the job has no row in `schedules`.
    func find(_ job: Int64) throws -> Run<Job>?
    /// The next run of each job that is due by `limit`.
    func planned(until limit: Instant) throws -> [Run<Job>]

    /// Counts a new run against the quota. Returns false if the job may not run.
    func begins(_ run: Run<Job>) throws -> Bool
    /// Whether the job may have another attempt or another run.
    func goesOn(_ run: Run<Job>) -> Bool
    func attempt(_ run: Run<Job>) throws -> Attempt
    /// Tells the source that these runs are about to share a webhook. It may change their order.
    func willShare(_ runs: inout [Run<Job>]) throws
    /// Builds the one webhook that these runs share.
    func delivery(_ id: Delivery.ID, of runs: [Run<Job>]) throws -> Delivery
    /// The quota that this job's runs count against, or nil if there is none.
    func budget(of job: Job) throws -> (any RunBudget)?
    /// The delay before a failed run is retried, or nil for no retry. `runs` are all runs of the same delivery.
    func pause(after run: Run<Job>, of runs: [Run<Job>]) throws -> Span?

    /// The job's executor, if it pulls its work and reports the outcomes itself.
    func worker(of job: Job) -> Int64?
    func plan(of job: Job) -> JobPlan
    /// Why the job has no next run, or nil if it has one. The reason is `inactive`, `ended`, `completed`, `quota`,
    /// `impossible` or `no_lease`.
    func reason(_ job: Int64) throws -> String?

    /// The first run that follows the one at `run` and is later than `now`.
    func following(_ run: Instant, of job: Job, now: Instant) -> Instant?

    /// A cache key, or nil if there is none. Jobs with the same key and the same next run have the same later runs.
    func rhythm(of job: Job) -> String?

    /// Tells the source that a manual run has begun, after its webhook was built.
    func beganByHand(_ run: Run<Job>) throws
    /// Records the outcome of an attempt. `next` is the time of the following run.
    func ended(_ run: Run<Job>, _ outcome: Outcome, next: Instant?) throws
    /// Tells the source that the engine has planned the job's next run.
    func planned(_ next: Instant, after run: Run<Job>) throws
    /// Tells the source that the job has no further run.
    func retire(_ run: Run<Job>) throws
    /// Tells the source that the run is over, after `planned` or `retire`.
    func finished(_ run: Run<Job>) throws
    /// Stores what the batch has accumulated, such as its use of quotas.
    func close() throws
}

extension JobSource {
    package func name(of job: Int64) throws -> JSON { .int(job) }
    package func worker(of job: Job) -> Int64? { nil }
    package func willShare(_ runs: inout [Run<Job>]) throws {}
    package func beganByHand(_ run: Run<Job>) throws {}
    package func finished(_ run: Run<Job>) throws {}
}

/// Caches a value for all jobs with the same schedule, because worlds have many jobs but few distinct schedules.
struct PerScheduleCache<Value> {
    private var known: [String: Value] = [:]

    mutating func value<Source: JobSource>(
        of run: Run<Source.Job>, _ source: Source, _ make: () -> Value
    ) -> Value {
        guard let rhythm = source.rhythm(of: run.job) else { return make() }
        let key = "\(run.dueAt.milliseconds) \(run.hasBegun ? run.runAt.milliseconds : -1) \(rhythm)"
        if let value = known[key] { return value }
        let value = make()
        known[key] = value
        return value
    }
}

/// The details of a job that forecasts show and faults match on.
package struct JobPlan {
    package let spec: String
    package let executorID: Int64?
    /// The zone in which `webhook-late` looks for midnight; nil for a job that sends no webhook.
    let webhookTimezone: String?

    package init(spec: String, executorID: Int64?, webhookTimezone: String? = nil) {
        self.spec = spec
        self.executorID = executorID
        self.webhookTimezone = webhookTimezone
    }
}

/// How an attempt is carried out.
package enum Attempt {
    /// The attempt sends no webhook, and ends with this outcome after a delay on the world's clock.
    case ends(Outcome, after: Span)
    /// A local executor runs the job and reports the outcome itself.
    case handedOver
    /// A local executor has reported this outcome before the run began.
    case reported(Outcome)
    /// The attempt sends a webhook. Runs of one instant with the same non-nil `shared` number share one delivery.
    case calls(shared: Int64?)
}

/// A limit on runs that several jobs share. A forecast spends a copy of it.
package protocol RunBudget {
    var id: Int64 { get }
    var left: Int64 { get }
    /// Counts one run at `instant`. Returns false if the budget is used up.
    mutating func pay(at instant: Instant) -> Bool
}
