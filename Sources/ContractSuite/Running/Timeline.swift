import CivilTime
import ContractReport
import Scheduler0API
import Scheduler0Client

/// A project whose jobs start in a few seconds on the server's clock.
struct Timeline: Sendable {
    let test: TestContext
    let project: Int64
    /// The whole second at which the first jobs are due.
    let start: Instant
    /// Whether the jobs of an earlier attempt were deleted after their start, so that some may have run.
    let followsAbandonedJobs: Bool
    /// When the server's clock reaches `start`, on this machine.
    private let localStart: ContinuousClock.Instant

    /// Every job ends within this many seconds after `start`, so a killed run leaves nothing running.
    static let length: Int64 = 59
    /// How often jobs are created before the server counts as too slow.
    static let attempts: Int64 = 3

    /// Returns a context for the account in which jobs may run. It skips the current check if there is none.
    static func context(_ test: TestContext, executions: Int64) async throws -> TestContext {
        try test.requireExecutions()
        try test.requireTasks()
        guard let admin = test.callers.admin else { return test }
        guard let accounts = test.callers.accounts else {
            // A quota that reaches 0 deactivates all of the user's jobs.
            let left = try await test.recorder.ifRouted {
                try await admin.getExecutionCount(test.home.account).executionCount
            }
            guard let left, left <= executions * attempts else { return test }
            throw test.skipped(because: "can use \(executions * attempts) executions, and the account has only \(left)")
        }
        let account = try await accounts.account(for: .runs)
        await accounts.provideExecutions(in: account, test.recorder, timeout: test.options.timeout)
        try await test.letCountersSettle { try? await test.unrecorded.callers.admin?.getExecutionCount(account) }
        var context = test
        context.callers.home = try await test.caller(in: account, by: admin)
        return context
    }

    /// Calls `setUp` to create the jobs. If that lasts beyond their start, it begins again with a later one.
    static func begin<Jobs>(_ test: TestContext, setUp: (Timeline) async throws -> Jobs) async throws -> (
        Timeline, Jobs
    ) {
        try await requireMovingClock(test)
        // The set-up needs up to 120 requests, which `--rate` may spread out.
        var lead = Duration.seconds(2) + test.recorder.interval * 120
        for attempt in 1...attempts {
            let began = ContinuousClock.now
            let (project, now) = try await datedProject(test)
            // The set-up takes as long as about 40 such writes.
            lead = max(lead, min((.now - began) * 40, .seconds(20)))
            let earliest = (now + .milliseconds(Int64(lead / .milliseconds(1)))).secondsRoundedUp
            // From a minute's last second, the spec `2-59/3` has the same first runs with its step and without it.
            let start = Instant(seconds: earliest % 60 == 59 ? earliest + 1 : earliest)
            let timeline = Timeline(
                test: test, project: project, start: start, followsAbandonedJobs: attempt > 1,
                localStart: .now + .milliseconds((start - now).milliseconds)
            )
            timeline.noteStart()
            do {
                let jobs = try await setUp(timeline)
                if try await datedProject(test).now < start { return (timeline, jobs) }
            } catch let error as Scheduler0Error where error.status == 400 {
                // The real server rejects a start that has passed.
                let source = test.recorder.last
                guard try await datedProject(test).now >= start else {
                    throw Mismatch(
                        expected: "the call to succeed", found: error.description, about: .success, source: source)
                }
            }
            lead = max(lead, .now - began) * 2
            try await test.client.deleteProject(project, deletedBy: test.author)
        }
        throw test.skipped(because: "in \(attempts) attempts, the server had not stored the jobs before their start")
    }

    /// The real server stores a job again if its last call ends after its deletion, which a scenario that is stopped
    /// does not wait for. Observed: observed 7 (J6).
    private func noteStart() {
        guard !test.permissions.isMock || test.options.profile == .server else { return }
        let jobs =
            "inactive jobs in account \(test.home.account), if they come back because they were deleted during a call "
            + "(look for \(test.recorder.runMark) in createdBy)"
        test.cleanup.addIfStopped(after: localTime(of: -1), jobs)
    }

    /// Reads the server's clock from a new row. A `Date` header may be a gateway's.
    private static func datedProject(_ test: TestContext) async throws -> (project: Int64, now: Instant) {
        let project = try await test.project("jobs that run")
        return (project.id, try test.require(project.dateCreated?.instant, "dateCreated"))
    }

    private static func requireMovingClock(_ test: TestContext) async throws {
        let first = try await datedProject(test).now
        // A server may round its dates to seconds.
        let later = try await test.poll(deadline: .now + .milliseconds(1_500)) {
            try await datedProject(test).now
        } until: {
            $0 != first
        }
        if later == first { throw test.skipped(because: "the server's clock stands still") }
    }

    /// Call this when evidence is missing. It skips the current check unless the server's clock has passed `second`.
    func requireClock(past second: Int64) async throws {
        try await Self.requireMovingClock(test)
        if try await Self.datedProject(test).now < date(second) {
            throw test.skipped(because: "the server's clock has not reached the time of the runs")
        }
    }

    func date(_ second: Int64) -> Instant { start + .seconds(second) }

    /// When the server's clock reaches a second of the timeline, on this machine.
    func localTime(of second: Int64) -> ContinuousClock.Instant { localStart + .seconds(second) }

    /// Sends an update that every profile accepts.
    func update(_ job: Job, _ change: (inout JobUpdate) -> Void) async throws {
        _ = try await test.client.updateJob(job.id, JobUpdate(keeping: job, by: test.author, change))
    }

    /// The end of the wait for something that is due `second` seconds after the start.
    func deadline(after second: Int64) -> ContinuousClock.Instant {
        localTime(of: second) + test.options.timeout
    }

    /// A job between two seconds of the timeline. Give it a spec that matches `first`, so that both profiles agree.
    func job(_ executor: Int64, spec: String? = nil, from first: Int64 = 0, to last: Int64 = length) -> JobCreate {
        JobCreate(
            projectID: project, timezone: "UTC", executorID: executor, spec: spec, data: "due",
            startDate: Timestamp(date(first)), endDate: Timestamp(date(last)), createdBy: test.author)
    }

    /// Posts each batch, and only then waits for their tasks. The jobs have the start and the data that were sent.
    func create<Key>(_ batches: [(Key, [JobCreate])]) async throws -> [Key: [Job]] {
        var tasks: [String] = []
        for (_, batch) in batches { tasks.append(try await test.submit(batch, by: test.client)) }
        var created: [Key: [Job]] = [:]
        for ((key, batch), task) in zip(batches, tasks) {
            var jobs = try await test.jobs(ofTask: task, by: test.client)
            try test.expectEqual(jobs.count, batch.count, "jobs in the output:")
            for index in jobs.indices {
                jobs[index].startDate = batch[index].startDate
                jobs[index].data = batch[index].data
            }
            created[key] = jobs
        }
        return created
    }
}
