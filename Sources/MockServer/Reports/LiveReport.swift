package import ContractReport
package import MockCore
import OpenAPIContract
import Synchronization

/// A report that requests are added to as they are served: of a whole server, or of one test's world.
///
/// It costs nothing until it is started. Unlike the request log it survives resets, eviction and deleted worlds.
package final class LiveReport: Sendable {
    private let state = Mutex<Report?>(nil)

    private static let prepared = PerAPI<Report> { api in
        let document = try api.contract
        var report = Report(
            kind: .tests, target: "the test run", document: document, coverage: Coverage(of: document),
            findingLimit: 1_000)
        report.checkedAPI = api
        // Tests call unknown paths on purpose, and a wrong response is the mock's fault, not theirs.
        report.severities = [.route: .warning, .response: .warning]
        return report
    }

    /// The names that `--accept-difference`, and a test's option of that name, accept.
    package static let acceptableNames = Difference.names + Hazard.allCases.map(\.rawValue) + [UnusedNote.name]
    package static let hintAtAcceptableNames =
        "scheduler0-mock differences lists them; the hazards are "
        + Hazard.allCases.map(\.rawValue).joined(separator: ", ")

    /// An empty report of a test run, in which every finding is a warning.
    package static func emptyReport(of api: APIName) throws(ControlError) -> Report {
        do { return try prepared[api] } catch { throw .ours(error) }
    }

    /// The report so far, or nil if it has not been started.
    package var report: Report? { state.withLock { $0 } }

    /// The API that it checks, or nil if it has not been started.
    var api: APIName? { state.withLock { $0?.checkedAPI } }

    var isStarted: Bool { state.withLock { $0 != nil } }

    /// Does nothing if it has been started before.
    func start(with report: Report) { state.withLock { if $0 == nil { $0 = report } } }

    /// Returns the report so far.
    func restart(with empty: Report) -> Report? {
        state.withLock { report in
            defer { report = empty }
            return report
        }
    }

    func count(_ checked: CheckedExchange, status: Int?) { state.withLock { $0?.count(checked, status: status) } }

    func add(_ finding: Finding) { state.withLock { $0?.add(finding) } }

    func failsOnlyInStrictMode(_ kind: Finding.Kind) -> Bool {
        state.withLock { $0?.strictOnlyKinds.contains(kind) == true }
    }

    func add(_ host: UnlistedHost, source: String?) { state.withLock { $0?.unlistedHosts.add(host, source: source) } }

    func withdraw(_ finding: Finding) { state.withLock { $0?.withdraw(finding) } }

    func add(failures: [StrictMode.Failure]) {
        state.withLock { $0?.add(strictFailures: failures.map(\.finding.strictFailure)) }
    }

    /// An entry with a negative count takes back what an earlier one has added.
    func add(_ differences: [Differences.Entry], adjust: (inout Finding) -> Void = { _ in }) {
        for entry in differences {
            var finding = Finding(entry)
            adjust(&finding)
            if entry.count > 0 { add(finding) }
            for _ in 0..<max(0, -entry.count) { withdraw(finding) }
        }
    }

    /// Fails the run of `exec` for a test whose verdict nobody has asked for.
    func judge(_ unjudged: Report?, by mode: StrictMode) {
        state.withLock { report in
            guard report?.failsOnGraveFindings == true else { return }
            var mode = mode
            if report?.strictOnlyKinds.isEmpty == false, !mode.allowsInvalidRequests { mode.rules.append(.strict) }
            report?.fail(on: mode.failures(in: unjudged).map(\.finding.strictFailure))
        }
    }
}

extension Finding {
    fileprivate init(_ entry: Differences.Entry) {
        let difference = entry.difference
        self.init(
            .difference, cause: difference.name, message: difference.sentence, advice: difference.instead,
            severity: difference.isReproduced && difference.verdict == .warnsIfAbsent ? .deviation : .warning,
            count: entry.count)
        isReproduced = difference.isReproduced
        standing = difference.isOfSeed ? .ofSeed : difference.failsTest ? .grave : .usual
    }
}

extension Report {
    /// Lets the run fail on what a test in strict mode would. Call it after the other options have been applied.
    package mutating func applyStrictMode() {
        for kind in StrictMode.Rule.strict.kinds where severities[kind] != .violation {
            severities[kind] = .violation
            strictOnlyKinds.insert(kind)
        }
    }

    package var checkedAPI: APIName {
        get { api.flatMap(APIName.init(rawValue:)) ?? .standard }
        set { api = newValue == .standard ? nil : newValue.rawValue }
    }
}

/// A finding together with the reports that it was added to, for a hazard that a later event can disprove.
struct ReportedFinding: Sendable {
    let added: [(report: LiveReport, finding: Finding)]

    func withdraw() { for (report, finding) in added { report.withdraw(finding) } }
}

extension Statistics {
    /// Starts the report over all worlds, with the differences and the unlisted hosts that have occurred so far.
    func startReport(with report: Report) {
        guard !liveReport.isStarted else { return }
        let earlier = differencesByAdvice
        liveReport.start(with: report)
        liveReport.add(earlier)
        for host in unlistedHosts { liveReport.add(host, source: nil) }
    }
}
