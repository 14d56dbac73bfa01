import ContractReport
import Synchronization

/// Decides which failed checks are known deviations: those of a quirk that is expected and not shown to be absent.
///
/// A check only sees a symptom, which a regression can share with a quirk. The probe tells them apart.
struct ExpectedQuirks {
    private let expected: [Probe]
    private var calibration = Calibration()

    init(_ options: SuiteOptions, ofMock quirks: Set<String> = []) {
        expected = Probe.all.filter { options.expects(quirk: $0.quirk) || quirks.contains($0.quirk) }
    }

    var deviations: [KnownDeviation] {
        expected.filter { calibration.result(for: $0.quirk).outcome != .absent }.flatMap(\.deviations)
    }

    /// Probes the quirks that can show in these scenarios. Their responses are not validated, so they add nothing to
    /// the coverage or the missing routes.
    mutating func verify(for scenarios: [Scenario], _ session: Session, _ callers: Callers) async {
        // These are skipped in the user's account, where their probes would spend AI credit.
        let skipped = callers.ownsHome ? [] : [PromptScenario.scenario.name, ScheduleScenario.scenario.name]
        let prefixes = scenarios.filter { !skipped.contains($0.name) }.map { "\($0.name):" }
        let probes = expected.filter { probe in
            probe.deviations.flatMap(\.signs).contains { prefixes.contains(where: $0.check.hasPrefix) }
        }
        let (coverage, routes) = session.recorder.state.withLock { ($0.report.coverage, $0.routes) }
        // Some probes need the operator's rights. An admin key cannot act in another account on the real server.
        var callers = callers
        if callers.login != nil, let admin = callers.admin { callers.home.client = admin }
        calibration = await session.probe(probes, callers)
        session.recorder.state.withLock { state in
            (state.report.coverage, state.routes, state.report.knownDeviations) = (coverage, routes, deviations)
        }
    }

    /// One line for each absent quirk that would otherwise have excused a violation.
    func notes(on report: Report) -> [String] {
        expected.compactMap { probe in
            let result = calibration.result(for: probe.quirk)
            guard result.outcome == .absent, report.findings.contains(where: probe.resembles) else { return nil }
            return "not accepted as \(probe.quirk), which this server does not have: \(result.reason)"
        }
    }
}

extension Probe {
    /// Whether a violation has the symptoms of this quirk.
    func resembles(_ finding: Finding) -> Bool {
        finding.severity == .violation && deviations.contains { $0.explains(finding) }
    }
}
