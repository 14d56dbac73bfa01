package import CivilTime
package import WireJSON

/// The jobs of one API, as the engine sees them: it asks which are due, what a run costs, how it is carried out and when
/// the next one is. Order, attempts, retries and deliveries are the engine's own.
///
/// Opened for one batch of runs, within its transaction.
package protocol JobSource: AnyObject {
    /// What the API knows of a job that is due.
    associatedtype Job

    /// Stands in `schedules.source`.
    static var number: Int64 { get }
    /// No job of this API runs more often.
    static var mostRunsASecond: Int64 { get }

    /// The id by which people know a job; the engine has a number of its own.
    func name(of job: Int64) throws -> JSON

    /// The runs due at `instant` whose place is before `sequence`, in their order.
    func due(at instant: Instant, before sequence: Int64, limit: Int) throws -> [Run<Job>]
    /// The run of a job that has a schedule.
    func find(_ job: Int64) throws -> Run<Job>?
    /// Every run planned up to `limit`, of each job the next.
    func planned(until limit: Instant) throws -> [Run<Job>]

    /// Pays for a run that begins; false when the job does not run.
    func begins(_ run: Run<Job>) throws -> Bool
    /// Whether the job may run on: another attempt, another run.
    func goesOn(_ run: Run<Job>) -> Bool
    func attempt(_ run: Run<Job>) throws -> Attempt
    /// The webhook of runs that are carried out together.
    func delivery(_ id: Delivery.ID, of runs: [Run<Job>]) throws -> Delivery
    /// What runs of this job are paid from; nil when nobody counts.
    func budget(of job: Job) throws -> (any RunBudget)?
    /// How long after the failed attempt of `run` the next one follows; nil when there is none. `runs` went together.
    func pause(after run: Run<Job>, of runs: [Run<Job>]) throws -> Span?

    func plan(of job: Job) -> JobPlan
    /// Why the job has no next run: `inactive`, `ended`, `completed`, `quota`, `impossible`, `no_lease`; nil when it has one.
    func reason(_ job: Int64) throws -> String?

    /// The run after the one at `run`, later than `now`.
    func following(_ run: Instant, of job: Job, now: Instant) -> Instant?

    /// Equal for jobs that run at the same instants once their next run is the same; nil when that is not known.
    func rhythm(of job: Job) -> String?

    /// An attempt has ended; `next` is the run after this one.
    func ended(_ run: Run<Job>, _ outcome: Outcome, next: Instant?) throws
    /// The next run is planned.
    func planned(_ next: Instant, after run: Run<Job>) throws
    /// The job has no further run.
    func retire(_ run: Run<Job>) throws
    /// Writes down what the batch has cost.
    func close() throws
}

extension JobSource {
    /// The id by which people know a job.
    package func name(of job: Int64) throws -> JSON { .int(job) }
}

/// What was worked out for one job holds for all that run alike: worlds have many jobs and few plans.
struct Alike<Value> {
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

/// How a job is planned, for people.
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
    /// Without a call: it ends so, `after` that long on the world's clock.
    case ends(Outcome, after: Span)
    /// Somebody else carries it out and reports.
    case handedOver
    /// By webhook. Runs of one instant with the same `shared` number travel in one delivery.
    case calls(shared: Int64?)
}

/// A limit on runs that several jobs share. A forecast spends a copy of it.
package protocol RunBudget {
    var id: Int64 { get }
    var left: Int64 { get }
    /// Counts one run at `instant`. Returns false if the budget is used up.
    mutating func pay(at instant: Instant) -> Bool
}
