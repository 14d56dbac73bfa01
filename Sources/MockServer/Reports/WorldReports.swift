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
    }

    /// The report of this world's test.
    let own = LiveReport()
    private let world: WorldName
    private let server: LiveReport
    private let unclaimed: UnclaimedReports
    private let test: Mutex<Test>

    init(of world: WorldName, server: LiveReport, unclaimed: UnclaimedReports) {
        self.world = world
        self.server = server
        self.unclaimed = unclaimed
        test = Mutex(Test(name: world == .default ? nil : "world \(world)"))
    }

    func beginTest(named name: String?, isCounted: Bool) {
        test.withLock { $0 = Test(name: name ?? $0.name, isCounted: isCounted, hasBegun: true) }
    }

    /// For the rest of the test these differences fail no run.
    func accept(_ differences: [String]) throws(ControlError) {
        for difference in differences where !Difference.names.contains(difference) {
            let guess = Spelling.nearest(to: difference, among: Difference.names)
            throw ControlError(
                status: 400, error: "cannot accept the unknown difference \"\(difference)\"",
                hint: guess.map { "did you mean \($0)?" } ?? "scheduler0-mock differences lists them")
        }
        test.withLock { $0.acceptedDifferences = Set(differences) }
    }

    func add(_ row: RequestRow) {
        let test = test.withLock { $0 }, reports = reports(of: test)
        guard !reports.isEmpty else { return }
        let checked = row.checked
        var exchange = row.recorded
        if row.status == 0 { exchange.status = nil }
        for report in reports { report.add(checked, of: exchange, source: test.name) }
    }

    /// Notes the findings for which strict mode has failed this world's test.
    func add(failures: [StrictMode.Failure]) {
        for report in reports(of: test.withLock { $0 }) { report.add(failures: failures) }
    }

    func didMeet(_ differences: [Differences.Entry]) {
        let test = test.withLock { $0 }
        for report in reports(of: test) {
            report.add(differences, source: test.name, accepting: test.acceptedDifferences)
        }
    }

    private func reports(of test: Test) -> [LiveReport] {
        var reports: [LiveReport] = []
        if own.isStarted { reports.append(own) }
        if test.isCounted, server.isStarted { reports.append(server) }
        if !test.hasBegun, let report = unclaimed.report(of: world) { reports.append(report) }
        return reports
    }
}
