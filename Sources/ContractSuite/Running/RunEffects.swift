import CivilTime
import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Reads back what runs have done to their jobs and their account.
struct RunEffects {
    let timeline: Timeline
    /// The jobs that are known to have run, as they were created.
    let jobs: [Job]
    /// The IDs of those that are known to have run more than once.
    let repeated: [Int64]
    private var test: TestContext { timeline.test }

    /// - Parameter finished: The jobs whose last run has been logged.
    func checkEnd(of finished: [Job], _ title: String) async throws(Stop) {
        try await test.check(title, "listJobs") {
            if finished.isEmpty { throw test.skipped(because: "no such job has run") }
            // The wait is short, because the timeline's endDate would make the jobs inactive too.
            let active = try await test.poll(deadline: test.shortDeadline) {
                try await stored(finished).filter { $0.status != .inactive }
            } until: {
                $0.isEmpty
            }
            guard let job = active.first else { return }
            throw Mismatch(
                expected: "status inactive after the last run",
                found: "\(ValueText.of(job.status as Any)) for job \(job.id)")
        }
    }

    func checkFields() async throws(Stop) {
        try await test.check("a run keeps its job, and the job's other fields", "listJobs") {
            let rows = try await stored(jobs)
            try test.expectEqual(rows.count, jobs.count, "jobs in the list:")
            for (row, job) in zip(rows, jobs) {
                let fields: [(String, (Job) -> String?)] = [
                    ("spec", { $0.spec ?? "" }), ("data", { $0.data ?? "" }), ("timezone", \.timezone),
                    ("executorId", { $0.executorID?.description }), ("retryMax", { String($0.retryMax ?? 0) }),
                    ("startDate", { $0.startDate?.instant?.rfc3339() }),
                    ("endDate", { $0.endDate?.instant?.rfc3339() }),
                    ("createdBy", \.createdBy), ("timezoneOffset", { String($0.timezoneOffset ?? 0) }),
                ]
                for (name, value) in fields where value(row) != value(job) {
                    test.expectField("\(value(row) ?? "none") for job \(job.id)", "as before the run", name)
                }
            }
        }
        try await test.check("a job has the date of its last run", "listJobs") {
            let rows = try await stored(jobs)
            // The real server returns year 1 whether or not a job has run (`last-execution-unset`).
            if test.recorder.last?.json?["data"]?["jobs"]?[0]?["lastExecutionDate"]?.isYearOne == true {
                throw test.skipped(because: "the server returns year 1 as the lastExecutionDate")
            }
            if test.options.expects(quirk: "last-execution-unset"), rows.allSatisfy({ $0.lastExecutionDate == nil }),
                let id = rows.first?.id, try await test.unrecorded.client.getJob(id).lastExecutionDate == nil
            {
                throw test.skipped(because: "the server leaves the lastExecutionDate unset, as the real one does")
            }
            for job in rows {
                let earliest = repeated.contains(job.id) ? timeline.start + .milliseconds(500) : timeline.date(-1)
                try test.expect(
                    job.lastExecutionDate?.instant.map { $0 >= earliest } == true,
                    "the latest run in lastExecutionDate",
                    found:
                        "\(job.lastExecutionDate?.text ?? "none") for job \(job.id), which started at \(timeline.start)"
                )
            }
        }
    }

    /// - Parameter quota: Nil if the executions cannot be counted.
    func checkUse(of quota: Counter?) async throws(Stop) {
        try await test.check("each run uses an execution", "getExecutionCount") {
            guard let quota else {
                throw test.skipped(because: "needs a single node, and an account of the suite's own")
            }
            // Runs go on between the reads, the log may be behind, and the real server charges for retries.
            let minimum = Int64(try await RunLog(of: timeline).runCount * 3 / 4)
            let spent = try await quota.change { $0 >= minimum }
            func explains(_ log: RunLog) -> Bool { timeline.followsAbandonedJobs || spent <= log.attemptCount * 5 / 4 }
            let log = try await test.pollLog({ try await RunLog(of: timeline) }, isEmpty: \.isEmpty, until: explains)
            try test.expect(
                spent >= minimum && explains(log), "one execution for each run",
                found: "\(spent) for \(log.runCount) runs")
        }
    }

    /// The current rows of these jobs, in their order.
    func stored(_ jobs: [Job]) async throws -> [Job] {
        let rows = try await test.client.listJobs(.init(limit: 100), projectID: timeline.project).items
        return jobs.compactMap { job in rows.first { $0.id == job.id } }
    }
}
