import Scheduler0API
import Scheduler0Client

/// A project and a local executor, for scenarios about jobs. The executor's command is never run.
struct JobFixture: Sendable {
    let project: Int64
    /// Nil on a server without local executors.
    let executorID: Int64?
    var executor: Int64 { executorID ?? 0 }

    private let author: String

    init(_ test: TestContext) async throws {
        author = test.author
        project = try await test.project("jobs of the contract suite").id
        executorID = try await test.recorder.ifRouted { try await test.localExecutor(of: test.client) }
    }

    /// A job that is never due while a suite runs.
    func job(data: String? = nil) -> JobCreate {
        JobCreate(
            projectID: project, timezone: "UTC", executorID: executorID, spec: "@yearly", data: data,
            startDate: "2099-01-01T00:00:00Z", createdBy: author)
    }
}
