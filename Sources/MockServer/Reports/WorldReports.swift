import ContractReport
import MockCore
import Synchronization

/// Sends what happens in one world to the reports that want it.
final class WorldReports: WorldObserver {
    private struct Test {
        var name: String?
        /// Whether the server's report includes this world.
        var isCounted = true
        var hasBegun = false
        var mode = StrictMode()
        var hasVerdict = false
        var hasUnreachableJob = false
        var lateError: String?
    }

    /// The report of this world's test.
    let own = LiveReport()
    private let world: WorldName
    private let server: Statistics
    let missingPath = MissingPath()
    private let missingHandlers = MissingHandlers()
    private let webhookFailures = WebhookFailures()
    private let hasVariant: @Sendable () -> Bool
    private let test: Mutex<Test>

    init(of world: WorldName, server: Statistics, hasVariant: @escaping @Sendable () -> Bool) {
        self.world = world
        self.hasVariant = hasVariant
        self.server = server
        test = Mutex(Test(name: world == .default ? nil : "world \(world)"))
    }

    func beginTest(named name: String?, isCounted: Bool) {
        test.withLock { $0 = Test(name: name ?? $0.name, isCounted: isCounted, hasBegun: true) }
    }

    /// Applies the test's options, so that the findings that it accepts do not fail the run.
    func accept(as mode: StrictMode) throws(ControlError) {
        for difference in mode.acceptedDifferences where !LiveReport.acceptableNames.contains(difference) {
            let guess = Spelling.nearest(to: difference, among: LiveReport.acceptableNames)
            throw ControlError(
                status: 400, error: "cannot accept the unknown difference \"\(difference)\"",
                hint: guess.map { "did you mean \($0)?" } ?? LiveReport.hintAtAcceptableNames)
        }
        test.withLock { $0.mode = mode }
    }

    func add(_ row: RequestRow, _ request: APIRequest) {
        let test = test.withLock { $0 }
        let reports = reports(of: test)
        guard !reports.isEmpty else { return }
        // A test may check another API than the `exec` around it.
        for api in APIName.allCases {
            let reports = reports.filter { $0.api == api }
            guard !reports.isEmpty else { continue }
            let (counted, findings) = row.audit(request, for: api)
            for report in reports { report.count(counted, status: row.sentStatus) }
            for finding in findings { add(finding, to: reports, of: test) }
        }
        guard !row.call.isFromContractSuite else { return }
        if let finding = request.oldPathFinding { add(finding) }
        if let finding = row.riskyPromptFinding { add(finding) }
        server.redirectedWrites.note(row, request, in: world, report: add)
    }

    func endSharedTest() { if !test.withLock({ $0.hasBegun }) { beginNextTest() } }

    func noteVerdict(endsTest: Bool) {
        test.withLock { $0.hasVerdict = true }
        if endsTest { beginNextTest() }
    }

    private func beginNextTest() {
        webhookFailures.forget()
        missingPath.keepFinding()
    }

    /// The test's first error that a handler's response does not show.
    var lateError: String? { test.withLock { $0.lateError } }

    func add(handlerError error: String) {
        let finding = WebhookFailures.finding(ofError: error, isInVariant: hasVariant())
        test.withLock { $0.lateError = $0.lateError ?? FindingText(finding).sentence }
        add(finding)
    }

    /// A variant may have kept the test's other jobs from running.
    func add(_ job: UnreachableJob, advice: String) {
        guard !hasVariant(), !test.withLock({ exchange(&$0.hasUnreachableJob, with: true) }) else { return }
        add(Hazard.clocksDiffer.finding(about: "start", "\(job)", advice: advice))
    }

    func add(unsent webhooks: [Delivery]) {
        guard let first = webhooks.first else { return }
        let others = webhooks.count > 1 ? ", and \(webhooks.count - 1) more," : ""
        let message = "the webhook of \(first.subject)\(others) was due when the test ended, so its handler never ran"
        let advice = "To run the handler, advance the clock by zero. A job without a startDate is due at once."
        add(Hazard.unsentWebhook.finding(about: "end", message, advice: advice))
    }

    func didHandle(_ input: WorldInput, _ response: HTTPResponse, in turn: ObservedTurn) {
        guard response.status < 400 else { return }
        switch input.kind {
        case .control(_, let properties): missingPath.note(properties.effect)
        case .api(let request) where request.method != "GET": missingPath.noteWrite(in: turn)
        default: break
        }
    }

    func didComplete(_ delivery: CompletedDelivery, in turn: ObservedTurn) {
        guard !reports(of: test.withLock { $0 }).isEmpty, !delivery.delivery.isForContractSuite else { return }
        missingPath.note(delivery, in: turn, report: add)
        missingHandlers.note(delivery, report: add)
        if delivery.hasFailedAtReceiver { add(webhookFailures.finding(delivery, isInVariant: hasVariant())) }
    }

    func didReset(in turn: ObservedTurn) {
        test.withLock { $0.lateError = nil }
        missingHandlers.forgetJobs()
        webhookFailures.forget()
        server.redirectedWrites.stopWaiting(in: world)
    }

    func willStop(isDeleted: Bool, in turn: ObservedTurn) {
        server.redirectedWrites.stopWaiting(in: world)
        let test = test.withLock { $0 }
        if test.hasBegun, !test.hasVerdict { server.liveReport.judge(own.report, by: test.mode) }
    }

    @discardableResult
    func add(_ finding: Finding) -> ReportedFinding {
        let test = test.withLock { $0 }
        return add(finding, to: reports(of: test), of: test)
    }

    @discardableResult
    private func add(_ found: Finding, to reports: [LiveReport], of test: Test) -> ReportedFinding {
        let added = reports.map { (report: $0, finding: adjusted(found, for: $0, of: test)) }
        for (report, finding) in added { report.add(finding) }
        return ReportedFinding(added: added)
    }

    private func adjusted(_ found: Finding, for report: LiveReport, of test: Test) -> Finding {
        var finding = found
        (finding.source, finding.isInTest) = (test.name, test.hasBegun)
        // The contract suite errs on purpose, and a test runner judges the findings that it takes.
        let isTaken = !test.hasBegun && report === server.liveReport && server.unclaimed.report(of: world) != nil
        if isTaken || world.isOfContractSuite { finding.standing = min(finding.standing, .usual) }
        let isInvalidRequest = [.request, .route].contains(finding.kind) || finding.name == Hazard.rejectedJob.rawValue
        let isAllowed =
            test.mode.allowsInvalidRequests && (isInvalidRequest || report.failsOnlyInStrictMode(finding.kind))
        let isAccepted = isAllowed || finding.name.map(test.mode.acceptedDifferences.contains) == true
        if isAccepted { finding.severity = .accepted }
        return finding
    }

    /// Notes the findings for which strict mode has failed this world's test.
    func add(failures: [StrictMode.Failure]) {
        for report in reports(of: test.withLock { $0 }) { report.add(failures: failures) }
    }

    func add(_ host: UnlistedHost) {
        let test = test.withLock { $0 }
        for report in reports(of: test) { report.add(host, source: test.name) }
    }

    func didMeet(_ differences: [Differences.Entry]) {
        let test = test.withLock { $0 }
        for report in reports(of: test) {
            report.add(differences) { $0 = adjusted($0, for: report, of: test) }
        }
    }

    private func reports(of test: Test) -> [LiveReport] {
        var reports: [LiveReport] = []
        if own.isStarted { reports.append(own) }
        if test.isCounted, server.liveReport.isStarted { reports.append(server.liveReport) }
        if !test.hasBegun, let report = server.unclaimed.report(of: world) { reports.append(report) }
        return reports
    }
}
