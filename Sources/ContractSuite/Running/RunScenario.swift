import CivilTime
import ContractReport
import Scheduler0API
import Scheduler0Client
import Synchronization

/// Checks in the execution log that jobs run when they should, and only then. A failed run counts as a run.
struct RunScenario: Sendable {
    private let timeline: Timeline
    private let jobs: [RunJobs: [Job]]
    private let log: RunLog
    /// Nil if the executions that the jobs use cannot be counted.
    private let quota: Counter?
    private var test: TestContext { timeline.test }

    static let scenario = Scenario("runs", "jobs run when they are due, and only then") { test async throws(Stop) in
        let runs = try await test.check("jobs that are due run", "listExecutions") { try await RunScenario(test) }
        try await runs?.checkWhatMustRun()
        try await runs?.checkWhatMustNotRun()
        try await runs?.checkSpecs()
        try await runs?.checkEffects()
        try await runs?.checkLoggedTimes()
        try await runs?.checkIdentity()
        try await runs?.checkRanges()
    }

    /// Why the report says nothing about running, or nil if it does.
    static func whyUnchecked(in report: Report) -> String? {
        let checks = report.checks.filter { $0.scenario == scenario.name }
        guard let first = checks.first else { return "the scenario runs was not selected" }
        guard checks.count == 1, case .skipped(let reason) = first.outcome else { return nil }
        return reason
    }

    /// Creates the jobs and waits for their runs.
    private init(_ home: TestContext) async throws {
        if home.isCached { throw home.skipped(because: SkipReason.cached) }
        let test = try await Timeline.context(home, executions: RunJobs.maximumRuns)
        let executor = try await test.client.createExecutor(
            ExecutorCreate(
                name: test.unique(), type: .webhookURL, createdBy: test.author, webhookURL: TestContext.deadWebhook,
                webhookMethod: "POST"))
        var quota: Counter?
        let (timeline, jobs) = try await Timeline.begin(test) {
            quota = await Counter.quotaIfCountable(test)
            return try await RunJobs.create(on: $0, executor: executor.id)
        }
        func isComplete(_ log: RunLog) -> Bool {
            jobs.allSatisfy { kind, jobs in jobs.allSatisfy { log.runCount(of: $0) >= kind.awaitedRuns } }
        }
        let due = timeline.localTime(of: RunJobs.witnessSecond)
        let log = try await test.pollLog(
            due: due, { try await RunLog(of: timeline) }, isEmpty: \.isEmpty, until: isComplete)
        if test.isCached { throw log.mismatch("the current execution log", found: "a cached one") }
        if !isComplete(log) { try await timeline.requireClock(past: RunJobs.witnessSecond) }
        guard jobs.contains(where: { $0.key.awaitedRuns > 0 && $0.value.contains { log.runCount(of: $0) > 0 } }) else {
            throw log.mismatch(
                "runs in the execution log",
                found: "none \(test.timeoutText) after they were due (see --timeout, and the account's quota)")
        }
        self.timeline = timeline
        self.jobs = jobs
        self.log = log
        self.quota = quota
    }

    private func checkWhatMustRun() async throws(Stop) {
        let rules: [(title: String, subject: String, kinds: [RunJobs])] = [
            ("a job with a cron spec runs repeatedly", "the recurring job", [.cron]),
            ("a job with @every runs repeatedly", "the job with @every", [.interval]),
            ("a spec is read in the job's time zone", "the job in Asia/Kathmandu", [.zoned]),
            ("a spec can name the day, the month and the weekday", "the job with today's date", [.dated]),
            ("a one-time job runs", "each one-time job", [.oneTime, .witness]),
            ("every job of a batch runs", "each job of the batch", [.batch]),
            ("a job still runs after an update", "the updated job", [.updated]),
            ("a job runs after it was made active again", "the resumed job", [.resumed]),
            ("a job runs until an endDate that an update has postponed", "the extended job", [.extended]),
        ]
        for rule in rules {
            try await test.check(rule.title, "listExecutions") {
                for kind in rule.kinds {
                    guard let job = all(kind).first(where: { log.runCount(of: $0) < kind.awaitedRuns }) else {
                        continue
                    }
                    try requireWorkingBasis(of: kind)
                    throw log.mismatch(
                        "\(kind.awaitedRuns == 1 ? "a run" : "\(kind.awaitedRuns) runs") of \(rule.subject)",
                        found: "\(log.runCount(of: job)) for job \(job.id) after waiting \(test.timeoutText)")
                }
            }
        }
    }

    /// A zone, a batch or an update is not to blame if the same job does not run without it.
    private func requireWorkingBasis(of kind: RunJobs) throws {
        let bases: [RunJobs: RunJobs] = [
            .zoned: .cron, .batch: .oneTime, .updated: .cron, .dated: .cron, .resumed: .updated, .extended: .cron,
        ]
        guard let basis = bases[kind], all(basis).contains(where: { log.runCount(of: $0) < basis.awaitedRuns }) else {
            return
        }
        throw test.skipped(because: "a simpler job has not run either")
    }

    private func checkWhatMustNotRun() async throws(Stop) {
        try await expectAtMost(
            1, "a one-time job runs only once", "one run of a one-time job", all(.oneTime, .batch))
        try await expectAtMost(0, "an inactive job does not run", "no run of the inactive job", all(.inactive))
        try await expectAtMost(0, "a job that was made inactive does not run", "no run after the update", all(.paused))
        try await expectAtMost(0, "a deleted job does not run", "no run of the deleted job", all(.deleted))
        try await test.check("the job of a deleted project does not run", "listExecutions") {
            for job in all(.inDeletedProject) {
                let log = try await RunLog(of: timeline, project: job.projectID)
                guard log.runCount(of: job) > 0 else { continue }
                throw log.mismatch(
                    "no run after the project's deletion", found: "\(log.runCount(of: job)) for job \(job.id)")
            }
            try requireWitness()
        }
        try await expectAtMost(2, "no job runs after its endDate", "at most the 2 runs up to endDate", all(.ending))
        try await expectAtMost(
            2, "no job runs after an endDate that an update has set", "at most the 2 runs up to the new endDate",
            all(.shortened))
        let obeysStart: Void? = try await test.check("no job runs before its startDate", "listExecutions") {
            for job in RunJobs.allCases.filter({ $0 != .distant }).flatMap({ all($0) }) {
                // The clocks of a cluster's nodes differ slightly.
                guard let start = job.startDate?.instant,
                    let first = log.attempts(of: job).compactMap(\.dateCreated?.instant).min(),
                    first < start - .seconds(1)
                else { continue }
                throw log.mismatch(
                    "no run before startDate", found: "one of job \(job.id) at \(first), before \(start)")
            }
        }
        let title = "an update does not run a distant job"
        guard obeysStart != nil else { return test.skip(title, because: "other jobs run before their start too") }
        try await expectAtMost(0, title, "no run of the updated job that starts in 2099", all(.distant))
    }

    private func checkSpecs() async throws(Stop) {
        try await expectAtMost(
            1, "a job runs only when its spec says so", "the one run that matches the spec", all(.sparse))
        for (field, job) in zip(SpecField.allCases, all(.nearMisses)) {
            try await expectAtMost(
                1, "a spec's \(field.rawValue) counts", "no run after the start, since the spec does not match", [job])
        }
        try await expectAtMost(2, "a spec's step counts", "at most the 2 runs that match the step", all(.stepped))
        try await expectAtMost(
            1, "an interval's minutes and hours count", "one run within a minute", all(.longIntervals))
        try await test.check("an interval is not shorter than it says", "listExecutions") {
            for job in all(.interval) {
                for (index, date) in log.runDates(of: job).enumerated()
                where date < timeline.date(RunJobs.intervalSeconds * Int64(index)) - .milliseconds(500) {
                    throw log.mismatch(
                        "\(RunJobs.intervalSeconds) s between two runs",
                        found: "run \(index + 1) of job \(job.id) at \(date), after a start at \(timeline.start)")
                }
            }
        }
    }

    private func checkEffects() async throws(Stop) {
        func ran(_ kinds: RunJobs...) -> [Job] { kinds.flatMap { all($0) }.filter { log.runCount(of: $0) > 0 } }
        let effects = RunEffects(
            timeline: timeline, jobs: ran(.oneTime, .cron, .interval, .zoned, .ending),
            repeated: all(.cron).filter { log.runCount(of: $0) > 2 }.map(\.id))
        try await effects.checkEnd(of: ran(.oneTime, .batch), "a one-time job is inactive after its run")
        try await effects.checkEnd(of: ran(.ending), "a recurring job is inactive after its endDate")
        try await test.check("a job stays active until its endDate", "listJobs") {
            let stopped = try await effects.stored(ran(.cron)).first { $0.status == .inactive }
            guard .now < timeline.localTime(of: RunJobs.lastSecond - 2) else {
                throw test.skipped(because: "the log was so slow that the job has ended")
            }
            try test.expect(stopped == nil, "status active between two runs", found: "job \(stopped?.id ?? 0) inactive")
        }
        try await effects.checkFields()
        try await test.check("the log has a row for each planned run", "listExecutions") {
            guard let job = ran(.cron).first else { throw test.skipped(because: "no such job has run") }
            let log = try await test.pollLog({ try await RunLog(of: timeline) }, isEmpty: \.isEmpty) {
                $0.plans(of: job).count > 1
            }
            let count = Set(log.plans(of: job).map(\.uniqueID)).subtracting([""]).count
            guard count < 2 else { return }
            throw log.mismatch("plans with different uniqueIds", found: "\(count) for job \(job.id)")
        }
        try await effects.checkUse(of: quota)
        try await test.check("the totals count the runs of the log", "getExecutionTotals") {
            func logged() async throws -> Int64 {
                // The rows' IDs have a check of their own.
                defer { test.recorder.ignore(cause: Cause.emptyUniqueID) }
                return try await test.client.listExecutions(.init(limit: 1, state: .failed)).total
            }
            let before = try await logged()
            let failed = try await test.poll(deadline: test.shortDeadline) {
                try await test.client.getExecutionTotals().failed
            } until: {
                $0 >= before
            }
            try test.expect(failed >= before, "at least the \(before) failures of the log", found: failed)
        }
    }

    private func checkLoggedTimes() async throws(Stop) {
        try await test.check("a logged run names a later one as the next", "listExecutions") {
            // The real server's rows have neither a uniqueId nor these times (`outcomes-have-no-identity`).
            let rows = all(.cron).flatMap(log.attempts).filter { !$0.uniqueID.isEmpty }
            if rows.isEmpty { throw test.skipped(because: "no run of the recurring job is logged with a uniqueId") }
            for row in rows {
                let (due, next) = (row.lastExecutionDatetime?.instant, row.nextExecutionDatetime?.instant)
                // Year 1 stands for an unset date.
                guard let due, let next, next > .epoch, next <= due else { continue }
                throw log.mismatch(
                    "a nextExecutionDatetime after the run", found: "\(next) for the run of job \(row.jobID) at \(due)")
            }
        }
    }

    private func checkIdentity() async throws(Stop) {
        try await test.check("a run is logged with a uniqueId", "listExecutions") {
            let rows = try await test.client.listExecutions(.init(limit: 100, projectID: timeline.project)).items
            // The built-in document has this rule too. The same cause lets a quirk or a baseline excuse either.
            let isReported = test.recorder.state.withLock { state in
                state.seen.findings.contains { $0.cause.id.hasSuffix("uniqueId") }
            }
            guard !isReported, let row = rows.first(where: \.uniqueID.isEmpty) else { return }
            test.recorder.addToCheck(
                test.recorder.finding(
                    cause: Cause.emptyUniqueID, "a run of job \(row.jobID) is logged without a uniqueId",
                    advice: "give every row the uniqueId of its run; --profile server accepts an empty one"))
        }
    }

    private func checkRanges() async throws(Stop) {
        try await test.check("a range in a spec includes its end", "listExecutions") {
            func hasRunTwice(_ kind: RunJobs, _ log: RunLog) -> Bool { all(kind).contains { log.runCount(of: $0) > 1 } }
            if hasRunTwice(.ranges, log) { return }
            let due = timeline.localTime(of: (RunJobs.rangeStarts.last ?? 0) + 1)
            let log = try await test.pollLog(due: due, { try await RunLog(of: timeline) }, isEmpty: \.isEmpty) {
                hasRunTwice(.ranges, $0)
            }
            if hasRunTwice(.ranges, log) { return }
            guard [.ending, .dated].allSatisfy({ hasRunTwice($0, log) }) else {
                throw test.skipped(because: "a simpler job has not run either")
            }
            throw log.mismatch(
                "a run at each end of a range", found: "at most one for \(all(.ranges).compactMap(\.spec))")
        }
    }

    private func expectAtMost(_ limit: Int, _ title: String, _ expected: String, _ jobs: [Job]) async throws(Stop) {
        try await test.check(title, "listExecutions") {
            // After a long wait, the log can have the run that the real server adds after the timeline's end.
            func extraRuns(of job: Job) -> Int {
                let isLate = log.runDates(of: job).contains { $0 > timeline.date(Timeline.length) }
                return limit == 1 && job.spec?.isEmpty == false && isLate ? 1 : 0
            }
            if let job = jobs.first(where: { log.runCount(of: $0) > limit + extraRuns(of: $0) }) {
                throw log.mismatch(expected, found: "\(log.runCount(of: job)) for job \(job.id)")
            }
            try requireWitness()
        }
    }

    private func requireWitness() throws {
        guard all(.witness).contains(where: { log.runCount(of: $0) == 0 }) else { return }
        throw test.skipped(because: "a job that was due later has not run either")
    }

    private func all(_ kinds: RunJobs...) -> [Job] { kinds.flatMap { jobs[$0] ?? [] } }
}
