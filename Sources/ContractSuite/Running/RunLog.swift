import CivilTime
import ContractReport
import Scheduler0API
import Scheduler0Client

/// The attempts that the execution log shows for the jobs of a timeline.
struct RunLog: Sendable {
    private var rows: [Execution] = []
    /// The request that read the log, as evidence.
    private(set) var source: Recorder.Recorded?

    /// A timeline's jobs write far fewer rows.
    private static let maximumRows = 1_000

    /// - Parameter project: The jobs' project, if it is not the timeline's.
    init(of timeline: Timeline, project: Int64? = nil) async throws {
        let test = timeline.test
        // The rows' IDs have a check of their own.
        defer { test.recorder.ignore(cause: Cause.emptyUniqueID) }
        while rows.count < Self.maximumRows {
            let page = try await test.client.listExecutions(
                .init(limit: 100, offset: Int64(rows.count), projectID: project ?? timeline.project))
            source = source ?? test.recorder.last
            rows += page.items
            if page.items.isEmpty || rows.count >= page.total { break }
        }
    }

    /// The job's successes and failures. A row in state 0 is only a plan.
    func attempts(of job: Job) -> [Execution] { rows.filter { $0.jobID == job.id && $0.state != .scheduled } }

    func plans(of job: Job) -> [Execution] { rows.filter { $0.jobID == job.id && $0.state == .scheduled } }

    var attemptCount: Int { rows.count { $0.state != .scheduled } }

    /// The number of runs of all jobs.
    var runCount: Int { Set(rows.map(\.jobID)).map { runDates(ofJob: $0).count }.reduce(0, +) }

    /// Whether no job has run.
    var isEmpty: Bool { rows.allSatisfy { $0.state == .scheduled } }

    /// When each of the job's runs was logged, in order. Delivery is at least once, so the attempts of a run count once.
    func runDates(of job: Job) -> [Instant] { runDates(ofJob: job.id) }

    private func runDates(ofJob id: Int64) -> [Instant] {
        // The real server leaves the run's date unset, and only counts `executionVersion` up.
        let runs = Dictionary(grouping: rows.filter { $0.jobID == id && $0.state != .scheduled }) { row in
            row.lastExecutionDatetime?.instant.flatMap { $0 > .epoch ? $0.milliseconds : nil } ?? row.executionVersion
        }
        return runs.values.map { $0.compactMap(\.dateCreated?.instant).min() ?? .epoch }.sorted()
    }

    func runCount(of job: Job) -> Int { runDates(of: job).count }

    func mismatch(_ expected: String, found: String) -> Mismatch {
        Mismatch(expected: expected, found: found, source: source)
    }
}
