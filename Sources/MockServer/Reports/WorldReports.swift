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
        var acceptedDifferences: Set<String> = []
        var allowsInvalidRequests = false
    }

    /// The report of this world's test.
    let own = LiveReport()
    private let world: WorldName
    private let server: Statistics
    private let missingHandlers = MissingHandlers()
    private let test: Mutex<Test>

    init(of world: WorldName, server: Statistics) {
        self.world = world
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
        test.withLock {
            $0.acceptedDifferences = Set(mode.acceptedDifferences)
            $0.allowsInvalidRequests = mode.allowsInvalidRequests
        }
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

    func didComplete(_ delivery: CompletedDelivery, in turn: ObservedTurn) {
        if !reports(of: test.withLock { $0 }).isEmpty { missingHandlers.note(delivery, report: add) }
    }

    func didReset(in turn: ObservedTurn) {
        missingHandlers.forgetJobs()
        server.redirectedWrites.stopWaiting(in: world)
    }

    func willStop(isDeleted: Bool, in turn: ObservedTurn) { server.redirectedWrites.stopWaiting(in: world) }

    @discardableResult
    private func add(_ finding: Finding) -> ReportedFinding {
        let test = test.withLock { $0 }
        return add(finding, to: reports(of: test), of: test)
    }

    @discardableResult
    private func add(_ found: Finding, to reports: [LiveReport], of test: Test) -> ReportedFinding {
        var finding = found
        finding.source = test.name
        let isInvalidRequest = [.request, .route].contains(finding.kind) || finding.name == Hazard.rejectedJob.rawValue
        let isAllowed = test.allowsInvalidRequests && isInvalidRequest
        if isAllowed || finding.name.map(test.acceptedDifferences.contains) == true { finding.severity = .accepted }
        for report in reports {
            var added = finding
            if test.allowsInvalidRequests, report.failsOnlyInStrictMode(finding.kind) { added.severity = .accepted }
            report.add(added)
        }
        return ReportedFinding(finding: finding, reports: reports)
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
            let acceptsAll = test.allowsInvalidRequests && report.failsOnlyInStrictMode(.difference)
            report.add(differences, source: test.name) { acceptsAll || test.acceptedDifferences.contains($0) }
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
