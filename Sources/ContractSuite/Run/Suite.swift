package import CivilTime
package import ContractReport
package import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import Synchronization
package import WireJSON

/// Checks a server against Scheduler0's contract by running a series of scenarios.
///
/// The suite creates credentials and other resources in accounts of its own, and deletes what it can afterwards, even
/// if its task is cancelled. The API cannot delete accounts, so they remain and the next run reuses them.
package struct Suite: Sendable {
    private let target: SuiteTarget
    private let options: SuiteOptions
    private let operations: MatchedOperations
    private let source: JSON?
    private let wall: @Sendable () -> Instant

    /// - Parameters:
    ///   - source: The document's JSON, for the coverage of response fields.
    ///   - builtInDocument: Says what each operation is, if `document` may be the user's own.
    ///   - wall: Returns the current wall-clock time.
    package init(
        target: SuiteTarget, options: SuiteOptions = .init(), document: OpenAPIDocument, source: JSON? = nil,
        builtInDocument: OpenAPIDocument? = nil, wall: @escaping @Sendable () -> Instant
    ) {
        self.wall = wall
        self.target = target
        self.options = options
        operations = MatchedOperations(users: document, builtIn: builtInDocument ?? document)
        self.source = source
    }

    /// Name and summary of every scenario.
    package static var scenarios: [(name: String, summary: String)] { Scenarios.all.map { ($0.name, $0.summary) } }

    /// Runs the scenarios and returns the report. `progress` is called after each check.
    ///
    /// - Throws: ``CouldNotRun`` when there is nothing to report.
    package func run(progress: @escaping @Sendable (Check) -> Void = { _ in }) async throws(CouldNotRun) -> Report {
        let scenarios = try Scenarios.chosen(by: options)
        guard !operations.usersDocument.operations.isEmpty else {
            throw CouldNotRun("the document of --openapi has no operation: check its paths, or leave the option out")
        }
        let started = ContinuousClock.now
        let session = session(progress)
        let recorder = session.recorder
        let isWhole = try await session.run { server, client async throws(CouldNotRun) in
            try await runScenarios(scenarios, session, server, client)
        }
        let took = (ContinuousClock.now - started) / .milliseconds(1)
        let (leftovers, aftermath) = (session.leftovers, session.aftermath)
        let (left, routes, availability, permissions) = recorder.state.withLock {
            ($0.created.rows.count, $0.routes, $0.availability, $0.permissions)
        }
        recorder.change { report in
            report.durationMilliseconds = took
            report.isInterrupted = Task.isCancelled
            // A terminal shows only the first notes.
            let others = report.notes
            report.notes = []
            routes.add(to: &report, of: operations.all)
            if left > 0 {
                report.notes.append("\(left) test \(left == 1 ? "row" : "rows") could not be deleted")
            }
            report.notes += leftovers + others
            if Task.isCancelled { report.notes.append("interrupted: not all scenarios ran") }
            if target.hadLoginInURL { report.notes.append("the login in the base URL was ignored") }
            report.isWhole = isWhole
            report.outage = report.outage ?? availability.outage(of: operations, given: routes)
            if report.outage == nil { report.noteWhatIsGone() }
            report.verdictRemarks = aftermath + report.verdictRemarks
            guard !report.isInterrupted else { return }
            let gap = JobGap(report: report, routes: routes, permissions: permissions)
            report.incompleteness = gap.description(for: scenarios)
            if let leftOut = gap.leftOut {
                report.verdictRemarks.append(leftOut)
            } else if report.incompleteness == nil, let reason = RunScenario.whyUnchecked(in: report) {
                report.verdictRemarks.append("not checked: whether jobs run (\(reason))")
            }
        }
        if let reasons = Self.whyNothingWasChecked(in: recorder.report) {
            throw CouldNotRun((["nothing was checked"] + reasons + leftovers).joined(separator: "; "))
        }
        return recorder.report
    }

    /// The reasons for which every check was skipped, or nil if the report has a result.
    private static func whyNothingWasChecked(in report: Report) -> [String]? {
        guard !report.hasFailed, !report.isInterrupted else { return nil }
        var reasons: [String] = []
        for check in report.checks where check.scenario != "setup" {
            guard check.progress == .notRun, case .skipped(let reason) = check.outcome else { return nil }
            let line = "\(check.scenario) was skipped (\(reason))"
            if !reasons.contains(line) { reasons.append(line) }
        }
        return reasons
    }

    /// Starts each note about something that could not be cleaned up.
    package static let leftoverPrefix = "left on the server: "

    func session(_ progress: @escaping @Sendable (Check) -> Void) -> Session {
        let recorder = Recorder(operations: operations, source: source, target: target, options: options, wall: wall)
        return Session(recorder: recorder, options: options, progress: progress)
    }

    /// - Returns: Whether every scenario of the suite ran.
    private func runScenarios(
        _ scenarios: [Scenario], _ session: Session, _ server: ServerCheck, _ client: Scheduler0
    ) async throws(CouldNotRun) -> Bool {
        let isAdmin = try await server.isAdmin(client)
        await session.admit(client)
        if Task.isCancelled {
            session.skip(scenarios, because: "the run ended early")
            return false
        }
        if isAdmin, !options.leavesJobsOut, scenarios.contains(where: Scenarios.createsJobs) {
            try await QuietWait.run(as: client, session)
        }
        let setup = AccountSetup(target: target, recorder: session.recorder, options: options)
        guard let callers = try await callers(setup, client, isAdmin, session.progress) else {
            session.skip(scenarios, because: "the setup failed")
            if !Task.isCancelled { session.recorder.change { $0.endEarly(because: "the setup failed") } }
            return false
        }
        if options.failsFast, session.recorder.report.counts.failed > 0 {
            session.skip(scenarios, because: "the run ended early")
            return false
        }
        let isWhole = try await session.run(scenarios, callers) && options.isWhole
        try conclude(session.recorder, callers, isWhole: isWhole)
        return isWhole
    }

    /// Creates the run's accounts and credentials, and reports that as the first check. It returns nil if the set-up
    /// failed, in which case no scenario can run.
    private func callers(
        _ setup: AccountSetup, _ client: Scheduler0, _ isAdmin: Bool, _ progress: @escaping @Sendable (Check) -> Void
    ) async throws(CouldNotRun) -> Callers? {
        let recorder = setup.recorder
        let setupCheck = Check(name: "accounts and credentials can be made", scenario: "setup", outcome: .passed)
        var callers: Callers?
        var findings: [Finding] = []
        recorder.beginCheck()
        do {
            callers = try await setup.callers(client, isAdmin: isAdmin)
            if recorder.end == Availability.noWrites { throw Stop() }
            try await OtherRuns(recorder, timeout: options.timeout).yieldToEarlierRun()
            findings = recorder.endCheck().findings
        } catch let error as CouldNotRun {
            throw error
        } catch {
            if let reason = recorder.end { throw CouldNotRun("\(client.baseURL): \(reason)") }
            let seen = recorder.endCheck()
            if Task.isCancelled { return nil }
            findings = TestContext.findings(seen, after: error, in: setupCheck, recorder)
        }
        let check = recorder.add(setupCheck, findings)
        progress(check)
        return callers
    }

    private func conclude(_ recorder: Recorder, _ callers: Callers, isWhole: Bool) throws(CouldNotRun) {
        let end = recorder.end
        if let end, recorder.report.counts.passed == 0 { throw CouldNotRun("\(target.baseURL): \(end)") }
        UntriedParts.list(in: recorder)
        let interval = recorder.interval
        let (permissions, withheld) = recorder.state.withLock { ($0.permissions, $0.guarded.withheldWrites) }
        recorder.change { report in
            if let end {
                report.notes.append("\(end): not all scenarios ran")
                report.endEarly(because: end)
            }
            if interval > .zero, options.rate == nil {
                report.notes.append(
                    "rate-limited: the run slowed to \(Int(.seconds(1) / interval)) requests per second"
                )
            }
            let known = report.findings.count { finding in Probe.all.contains { $0.resembles(finding) } }
            if known > 0, options.profile == .documented, options.quirks.isEmpty {
                report.notes.append(
                    "\(known) of the violations match known deviations of the real server; see --profile server")
            }
            UnseenResponses.explain(
                &report, operations, withheld: withheld, callers: callers, permissions, isWhole: isWhole)
        }
    }
}
