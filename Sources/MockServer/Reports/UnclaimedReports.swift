import ContractReport
import MockCore
import Synchronization

/// The findings of worlds that no test was set up in, kept until a test runner takes them.
final class UnclaimedReports: Sendable {
    /// The key nil stands for all worlds that have no report of their own here.
    private let reports = Mutex<[WorldName?: LiveReport]>([:])

    /// Returns nil until a test runner has asked for the findings of this world.
    func report(of world: WorldName) -> LiveReport? { reports.withLock { $0[world] ?? $0[nil] } }

    /// What has been found since the last call for these worlds, if anything. The first call starts to collect it.
    func take(_ worlds: [WorldName?], checking api: APIName) throws(ControlError) -> [Report] {
        let empty = try LiveReport.emptyReport(of: api)
        return worlds.compactMap { world in
            let live = reports.withLock { reports in
                let live = reports[world] ?? LiveReport()
                reports[world] = live
                return live
            }
            guard let report = live.restart(with: empty) else { return nil }
            return report.exchangeCount > 0 || !report.findings.isEmpty || !report.unlistedHosts.isEmpty ? report : nil
        }
    }
}
