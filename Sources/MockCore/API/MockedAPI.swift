import CivilTime
import OpenAPIContract
import WireJSON

/// An API that a world serves. The world and the control API treat all of them alike through this protocol.
protocol MockedAPI: AnyObject {
    // MARK: What holds in every world

    /// Its name in messages.
    static var title: String { get }
    /// The path that all of its routes start with.
    static var pathPrefix: String { get }
    /// Whether it is part of an application, which has routes of its own and may choose another prefix for it.
    static var hasMovablePrefix: Bool { get }
    /// Whether a client may send a body to an operation that takes none, as in `axios.post(url, {})`.
    static var allowsUnusedBodies: Bool { get }
    static var contract: OpenAPIDocument { get throws }
    /// The text of its OpenAPI document.
    static var documentBytes: [UInt8] { get }
    /// The prefix that the control API adds to the IDs of this API's jobs.
    static var jobIDPrefix: String { get }
    /// Whether a response has its result in the field `data`.
    static var wrapsResults: Bool { get }
    /// Parses a request's body as its real server does.
    static func parse(_ body: [UInt8]) throws(JSONError) -> JSON

    // MARK: Requests

    var name: APIName { get }
    func serve(_ request: APIRequest) -> HandlerResult
    /// An error response in this API's format, for injected faults.
    func errorResponse(_ message: String, status: Int) -> HTTPResponse

    // MARK: Changes to the world

    /// Discards everything held in memory and reads it from the store again.
    func reload(_ db: Database) throws
    /// Replans jobs after the clock was set. An advance does not call this.
    func clockChanged(from before: Instant, _ db: Database) throws
    /// After a restart, takes the stored jobs that cannot run under the new options out of the agenda. They would
    /// otherwise end when they are due, only because an option was forgotten.
    func holdUnrunnableJobs(_ db: Database) throws
    /// Plans the held jobs that can run under the current settings.
    func releaseHeldJobs(_ db: Database) throws
    // MARK: State document

    /// Plans whatever a loaded state or seed left unplanned.
    typealias Planning = () throws -> Void

    var stateTables: [StateTable] { get }
    /// The names of its fields of the state document, other than tables.
    var stateFields: [String] { get }
    func exportState(_ db: Database) throws -> JSONObject
    func loadState(_ fields: StateFields, _ db: Database) throws
    /// Validates and inserts the rows of its tables. The result is called once the whole document has been loaded.
    func loadRows(_ input: StateInput) throws -> Planning

    // MARK: Jobs

    /// The number of its `JobSource`.
    var jobSource: Int64 { get }
    /// The engine's number for a job ID of the control API, or nil if this API has no such job.
    func jobNumber(_ id: JSON, _ db: Database) throws -> Int64?
    /// Converts a job's ID in this API to its ID in the control API.
    func controlID(ofJobNamed name: String, _ db: Database) throws -> String?
    func listJobs(limit: Int64, _ db: Database) throws -> (total: Int64, jobs: [JobSummary])
    /// The rows of `listJobs` for those of these jobs that exist.
    func summaries(of jobs: [Int64], _ db: Database) throws -> [JobSummary]
    /// The date before which the job does not run, if it has one.
    func start(of job: Int64, _ db: Database) throws -> Instant?
    /// Returns nil if the change removed the job.
    func changeJob(_ job: Int64, _ change: ControlValues, _ db: Database) throws -> JobSummary?
    /// Has the effect of this API's own DELETE.
    func deleteJob(_ job: Int64, _ db: Database) throws
    /// The next runs of a job, or the reason why it has none.
    func nextRuns(of job: Int64, count: Int, _ db: Database) throws -> (reason: String?, runs: [Instant])
    /// Throws if the control API may not run the job.
    func checkManualRun(of job: Int64, _ db: Database) throws
    /// Why the run that just ended failed without a webhook.
    func failureReason(of job: Int64, _ db: Database) throws -> String
    /// The finished runs of every job between two instants, inclusive.
    ///
    /// - Parameter needed: The IDs of some jobs, if the others may be left out.
    func history(
        from: Instant, to: Instant, evenDeleted: Bool, needed: Set<String>?, _ db: Database
    ) throws -> [JobHistory]
    func timeZones(_ db: Database) throws -> [String]
    /// What in its state or its settings keeps jobs from running, with one sentence for each cause.
    func stateNotices(_ db: Database) throws -> [String]
    /// What its jobs have done instead of sending webhooks, for the report of a failed test.
    func unsentWebhookNotices(_ db: Database) throws -> [String]
}

extension MockedAPI {
    func controlID(ofJobNamed name: String, _ db: Database) throws -> String? { nil }
    func unsentWebhookNotices(_ db: Database) throws -> [String] { [] }
}

/// Validating access to the top-level fields of a state document. Both functions return nil for an absent field.
struct StateFields {
    /// Reads a field with a schema of the control API.
    let setting: (_ key: String, _ schema: String) throws -> ControlValues?
    let count: (_ key: String) throws -> (any StoredValue)?
}
