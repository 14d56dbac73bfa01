import CivilTime
import Scheduler0API
import Scheduler0Client

/// The attempts that the execution log shows for the jobs of a timeline.
struct RunLog: Sendable {
    private var rows: [Execution] = []
    /// The request that read the log, as evidence.
    private var source: Recorder.Recorded?

    /// A timeline's jobs write far fewer rows.
    private static let maximumRows = 1_000

    init(of timeline: Timeline) async throws {
        let test = timeline.test
        while rows.count < Self.maximumRows {
            let page = try await test.client.listExecutions(
                .init(limit: 100, offset: Int64(rows.count), projectID: timeline.project))
            source = source ?? test.recorder.last
            rows += page.items
            if page.items.isEmpty || rows.count >= page.total { break }
        }
    }

    /// The job's successes and failures. A row in state 0 is only a plan.
    func attempts(of job: Job) -> [Execution] { rows.filter { $0.jobID == job.id && $0.state != .scheduled } }

    /// The number of the job's runs. Delivery is at least once, so the attempts of one run count once.
    func runCount(of job: Job) -> Int {
        let attempts = attempts(of: job)
        return min(Set(attempts.map(\.uniqueID)).count, Set(attempts.map(\.lastExecutionDatetime?.instant)).count)
    }

    func mismatch(_ expected: String, found: String) -> Mismatch {
        Mismatch(expected: expected, found: found, source: source)
    }
}
