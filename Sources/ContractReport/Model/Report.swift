public import CivilTime
public import OpenAPIContract

/// What a run of checks has found out about a server.
public struct Report: Sendable {
    public enum Kind: String, Sendable {
        case suite, har, proxy
        /// A test run against the mock: `exec` or the pytest plugin.
        case tests
    }

    public var kind: Kind
    /// The base URL, or the file, that was checked.
    public var target: String
    public var documentTitle: String
    public var documentVersion: String
    public var startedAt: Instant?
    public var durationMilliseconds: Double
    public var checks: [Check]
    /// One for each cause, in the order met.
    public private(set) var findings: [Finding]
    private var placeByCause: [FindingKey: Int] = [:]
    private var keptByKind: [Finding.Kind: Int] = [:]
    /// Contract violations that are accepted.
    public var baseline: Baseline?
    /// What the server checked is known for.
    public var knownDeviations: [KnownDeviation] = []
    /// Findings that were counted but not kept, see ``findingLimit``.
    public var omitted: [Finding.Severity: Int] {
        omittedByKind.values.reduce(into: [:]) { $0.merge($1, uniquingKeysWith: +) }
    }
    private(set) var omittedByKind: [Finding.Kind: [Finding.Severity: Int]] = [:]
    /// The operations with a contract violation, including contract violations that were not kept.
    private(set) var failedOperations: Set<String> = []
    /// Overrides the severity of a kind of finding, as `--fail-on-ignored` does. Set it before adding findings.
    package var severities: [Finding.Kind: Finding.Severity] = [:]
    /// The names of differences from the real server that do not fail the run.
    package var acceptedDifferences: Set<String> = []
    public private(set) var faultCounts: [Finding.Severity: Int] = [:]
    /// The most findings kept. A test run keeps so many of each kind, so that none hides the kind that fails a test.
    public let findingLimit: Int
    public var coverage: Coverage
    /// Requests that were answered or should have been.
    public var exchangeCount: Int
    /// Why exchanges, or parts of them, were not checked, with their number: `gzip body: 3`.
    public private(set) var unchecked: [String: Int] = [:]
    /// How many of those are request or response bodies.
    private(set) var uncheckedBodyCount = 0
    /// What the OpenAPI document demands and the validator does not apply, each with its place.
    package let uncheckedParts: [String]
    /// One for each cause. See ``countStrictFailures()``.
    private(set) var strictFailures: [StrictFailure] = []
    /// What a sweep has tried.
    package var sweepRows: [SweepRow] = []
    /// What else the reader should know, one line each.
    public var notes: [String] = []
    /// Whether the run was broken off, so that nothing found is not all is well.
    public var isInterrupted = false
    private var couldNotRun = false
    /// The least ``Coverage/provocablePercentage`` that is enough.
    public var minimumCoverage: Double?

    public init(
        kind: Kind, target: String, document: OpenAPIDocument, coverage: Coverage, startedAt: Instant? = nil,
        findingLimit: Int = .max
    ) {
        self.kind = kind
        self.target = target
        documentTitle = document.title
        documentVersion = document.version
        uncheckedParts = document.findings.map(\.description)
        self.startedAt = startedAt
        durationMilliseconds = 0
        checks = []
        findings = []
        self.findingLimit = findingLimit
        self.coverage = coverage
        exchangeCount = 0
    }

    /// Adds a finding, or counts it when its cause was met before or enough are kept.
    public mutating func add(_ finding: Finding) { _ = isNews(judged(finding)) }

    /// Adds a check with what it found.
    ///
    /// It has failed when it is the first to meet a contract violation. One that meets what is known already is left out: the same
    /// fault again tells nothing of what the check is about.
    ///
    /// - Returns: The check with its outcome.
    public mutating func add(_ check: Check, _ findings: [Finding]) -> Check {
        var check = check
        for var finding in findings {
            finding.checkName = check.fullName
            finding = judged(finding)
            let isNews = isNews(finding)
            switch finding.severity {
            case .warning: continue
            case .violation where isNews: check.outcome = .failed
            case .violation, .accepted, .deviation:
                guard check.outcome == .passed else { continue }
                check.outcome = .skipped(reason: "\(finding.severity.again): \(FindingText(finding.kept()).label)")
            }
        }
        checks.append(check)
        return check
    }

    /// Keeps or counts a finding; true for the first of its cause.
    private mutating func isNews(_ finding: Finding) -> Bool {
        faultCounts[finding.severity, default: 0] += finding.faultCount
        let keys = finding.groupNames.map { FindingKey(cause: $0, kind: finding.kind, severity: finding.severity) }
        if finding.severity == .violation { failedOperations.formUnion(finding.operationIDs) }
        if let place = keys.compactMap({ placeByCause[$0] }).first {
            for key in keys where placeByCause[key] == nil { placeByCause[key] = place }
            // A report with a limit belongs to a process that may run for days.
            findings[place].add(finding, occurrenceLimit: findingLimit == .max ? .max : 1_000)
            return false
        }
        if kind == .tests ? keptByKind[finding.kind, default: 0] < findingLimit : findings.count < findingLimit {
            keptByKind[finding.kind, default: 0] += 1
            for key in keys { placeByCause[key] = findings.count }
            findings.append(finding.kept(asExample: true))
        } else {
            omit(finding.kind, finding.severity, count: finding.count)
        }
        return true
    }

    /// Takes back one occurrence of a difference, because the client has shown that it is not affected.
    package mutating func withdraw(_ difference: Finding) {
        let finding = judged(difference)
        let key = FindingKey(cause: finding.cause.id, kind: finding.kind, severity: finding.severity)
        guard let place = placeByCause[key] else { return }
        faultCounts[finding.severity, default: 0] -= finding.faultCount
        findings[place].removeOccurrence(in: finding.source)
        guard findings[place].count == 0 else { return }
        findings.remove(at: place)
        keptByKind[finding.kind, default: 0] -= 1
        placeByCause[key] = nil
        placeByCause = placeByCause.mapValues { $0 > place ? $0 - 1 : $0 }
    }

    mutating func omit(_ kind: Finding.Kind, _ severity: Finding.Severity, count: Int) {
        omittedByKind[kind, default: [:]][severity, default: 0] += count
    }

    /// With the severity that it has here.
    private func judged(_ finding: Finding) -> Finding {
        var finding = finding.settled
        let isAccepted = finding.severity == .accepted || acceptedDifferences.contains(finding.summary?.cause ?? "")
        finding.severity =
            finding.kind == .difference && isAccepted ? .accepted : severities[finding.kind] ?? finding.severity
        guard finding.severity == .violation else { return finding }
        if let deviation = knownDeviations.first(where: { $0.explains(finding) }) {
            finding.deviation = deviation
            finding.severity = .deviation
        } else if baseline?.accepts(finding) == true {
            finding.severity = .accepted
        }
        return finding
    }

    package mutating func add(strictFailures failures: [StrictFailure]) {
        for failure in failures where strictFailures.count < findingLimit {
            let isKnown = strictFailures.contains { ($0.kind, $0.cause) == (failure.kind, failure.cause) }
            if !isKnown { strictFailures.append(failure) }
        }
    }

    /// Ends a test run: if the test runner has failed, what failed its tests in strict mode becomes a breach. A runner
    /// that passes has expected or retried those failures, and the report must not contradict it.
    package mutating func countStrictFailures() {
        guard counts.failed > 0 else { return }
        for (index, finding) in findings.enumerated() where finding.severity == .warning {
            guard let failure = strictFailures.first(where: { $0.isAbout(finding) }) else { continue }
            findings[index].severity = .violation
            // The same cause may have come first in a test that is not strict.
            findings[index].source = failure.source ?? finding.source
        }
    }

    /// Makes this the report of a run whose breaches have become the baseline. Such a run passes.
    package mutating func acceptBreaches() {
        for index in findings.indices where findings[index].severity == .violation {
            findings[index].severity = .accepted
        }
        for index in checks.indices where checks[index].outcome == .failed {
            checks[index].outcome = .skipped(reason: "accepted in the new baseline")
        }
        failedOperations = []
        minimumCoverage = nil
    }

    /// What the baseline has accepted and a whole run did not meet.
    public mutating func noteWhatIsGone() {
        for words in baseline?.gone(from: self) ?? [] {
            notes.append("no longer occurs; remove it from the baseline: \(words)")
        }
    }

    /// Notes that something was not checked.
    public mutating func addUnchecked(_ reason: String) { addUnchecked(reason, count: 1) }

    package mutating func addUnchecked(in checked: CheckedExchange) {
        for reason in checked.unchecked { addUnchecked(reason) }
        uncheckedBodyCount += checked.uncheckedBodyCount
    }

    mutating func addUnchecked(_ reason: String, count: Int, isBody: Bool = false) {
        if isBody { uncheckedBodyCount += count }
        // Reasons are few words of ours; a bound all the same, since some name what a server sent.
        let key = unchecked[reason] != nil || unchecked.count < 100 ? reason : "other reasons"
        unchecked[key, default: 0] += count
    }

    /// Whether the checks only name why the run has failed: its command failed, or it could not begin.
    var checksAreReasons: Bool { kind == .tests || couldNotRun }

    /// Makes this the report of a run that has ended before it had a result.
    package mutating func abandon(_ command: String, because reason: String) {
        checks = [Check(name: SecretMask.shown(text: reason), scenario: command, outcome: .failed)]
        couldNotRun = true
    }

    /// Whether the contract is broken: exit code 1.
    public var hasFailed: Bool {
        counts.failed > 0 || counts.contractViolations > 0 || !isCoveredEnough
    }

    public var isCoveredEnough: Bool { minimumCoverage.map { coverage.provocablePercentage >= $0 } ?? true }
}

/// What findings that are counted as one have in common.
private struct FindingKey: Hashable {
    let cause: String
    let kind: Finding.Kind
    let severity: Finding.Severity
}

extension Finding.Severity {
    /// Why a check that meets it tells nothing.
    fileprivate var again: String {
        switch self {
        case .violation, .warning: "already reported"
        case .accepted: "accepted"
        case .deviation: "known deviation"
        }
    }
}
