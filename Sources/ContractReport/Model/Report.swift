package import CivilTime
package import OpenAPIContract

/// What a run of checks has found out about a server.
package struct Report: Sendable {
    package enum Kind: String, Sendable {
        case suite, har, proxy
        /// A test run against the mock: `exec` or the pytest plugin.
        case tests
    }

    package var kind: Kind
    /// The base URL, or the file, that was checked.
    package var target: String
    /// The name of the API that a test run has checked, or nil for the default one.
    package var api: String?
    package var documentTitle: String
    package var documentVersion: String
    package var startedAt: Instant?
    package var durationMilliseconds: Double
    package var checks: [Check]
    /// One finding for each cause, in order of first occurrence.
    package private(set) var findings: [Finding]
    private var placeByCause: [FindingKey: Int] = [:]
    private var keptByKind: [Finding.Kind: Int] = [:]
    /// Contract violations that are accepted.
    package var baseline: Baseline?
    /// The deviations that the server under test is known to have. They do not fail the run.
    package var knownDeviations: [KnownDeviation] = []
    package var operationNames = OperationNames()
    /// Findings that were counted but not kept, see ``findingLimit``.
    package var omitted: [Finding.Severity: Int] {
        omittedByKind.values.reduce(into: [:]) { $0.merge($1, uniquingKeysWith: +) }
    }
    private(set) var omittedByKind: [Finding.Kind: [Finding.Severity: Int]] = [:]
    /// The IDs of the operations that have violated the contract, even if ``findingLimit`` has dropped the finding.
    private(set) var failedOperations: Set<String> = []
    /// Overrides the severity of a kind of finding, as `--fail-on-ignored` does. Set it before adding findings.
    package var severities: [Finding.Kind: Finding.Severity] = [:]
    /// The names of the differences and hazards that do not fail the run.
    package var acceptedDifferences: Set<String> = []
    package private(set) var faultCounts: [Finding.Severity: Int] = [:]
    /// The maximum number of findings that are kept. In a test run the limit applies to each kind separately, so that
    /// one kind cannot crowd out the kind that fails a test.
    package let findingLimit: Int
    package var coverage: Coverage
    /// The number of requests, including those that got no response.
    package var exchangeCount: Int
    /// Counts the exchanges, or parts of them, that were not checked, by reason.
    package private(set) var unchecked: [String: Int] = [:]
    /// The number of request and response bodies counted in `unchecked`.
    private(set) var uncheckedBodyCount = 0
    /// The constraints in the OpenAPI document that the validator does not enforce, each with its location.
    package let uncheckedParts: [String]
    /// The findings that failed a test in strict mode, one for each cause. See ``countStrictFailures()``.
    private(set) var strictFailures: [StrictFailure] = []
    /// The kinds that fail the run only because of strict mode, and so not in a test that switches it off.
    package var strictOnlyKinds: Set<Finding.Kind> = []
    /// Whether a grave finding outside any test fails the run, as under `exec`.
    package var failsOnGraveFindings = false
    package var unlistedHosts = UnlistedHosts()
    /// What a sweep has tried.
    package var sweepRows: [SweepRow] = []
    /// What else the reader should know, one line each.
    package var notes: [String] = []
    /// What the verdict says after its result, such as the harm that a run of the contract suite has done.
    package var verdictRemarks: [String] = []
    /// Whether the run was interrupted, in which case a lack of findings does not mean that it passed.
    package var isInterrupted = false
    /// What the run should have checked and could not, with the remedy. Such a run does not pass either.
    package var incompleteness: String?
    private var couldNotRun = false
    /// Whether every scenario of the suite has run.
    package var isWhole = false
    /// Why the findings say nothing about the server in its usual state, so that no baseline may be written from them.
    package var outage: String?
    package private(set) var hasEndedEarly = false
    /// The run fails if ``Coverage/gatedPercentage`` is below this.
    package var minimumCoverage: Double?
    package var operationGate = OperationGate()

    package init(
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

    /// Adds a finding. It is only counted if its cause has occurred before or ``findingLimit`` is reached.
    package mutating func add(_ finding: Finding) { _ = isNews(judged(finding)) }

    /// Adds a check and its findings.
    ///
    /// The check fails if it is the first to find a contract violation. If its violations are all accepted, known or
    /// already reported, it is marked as skipped, because they say nothing about the behaviour that it tests.
    ///
    /// - Returns: The check with its outcome.
    package mutating func add(_ check: Check, _ findings: [Finding]) -> Check {
        var check = check
        for var finding in findings {
            finding.checkName = check.fullName
            finding = judged(finding, in: check)
            let isNews = isNews(finding)
            switch finding.severity {
            case .warning: continue
            case .violation where isNews: check.outcome = .failed
            case .violation, .accepted, .deviation:
                guard check.outcome == .passed else { continue }
                check.outcome = .skipped(reason: "\(finding.severity.again): \(FindingText(finding.kept()).label)")
            }
        }
        check = operationNames.applied(to: check)
        checks.append(check)
        return check
    }

    /// Keeps or counts a finding, and returns true if no kept finding had the same cause.
    private mutating func isNews(_ finding: Finding) -> Bool {
        faultCounts[finding.severity, default: 0] += finding.faultCount
        let keys = finding.groupNames.map { FindingKey(cause: $0, kind: finding.kind, severity: finding.severity) }
        if finding.severity == .violation { failedOperations.formUnion(finding.operationIDs) }
        if let place = keys.compactMap({ placeByCause[$0] }).first {
            for key in keys where placeByCause[key] == nil { placeByCause[key] = place }
            // A report with a limit belongs to a process that may run for days, so occurrences are limited too.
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

    /// Takes back one occurrence of a difference or a hazard, because the client has shown that it is not affected.
    package mutating func withdraw(_ added: Finding) {
        let finding = judged(added)
        let key = FindingKey(cause: finding.groupNames[0], kind: finding.kind, severity: finding.severity)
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

    /// Returns the finding with the severity that this report's options, known deviations and baseline give it.
    private func judged(_ finding: Finding, in check: Check? = nil) -> Finding {
        var finding = operationNames.applied(to: finding).settled
        let isAccepted = finding.severity == .accepted || finding.name.map(acceptedDifferences.contains) == true
        finding.severity = isAccepted ? .accepted : chosenSeverity(of: finding)
        guard finding.severity == .violation || finding.isAboutWording else { return finding }
        if let deviation = knownDeviations.first(where: { $0.explains(finding) }) {
            finding.deviation = deviation
            finding.severity = .deviation
        } else if baseline?.accepts(finding, in: check.map(operationNames.applied)) == true {
            finding.severity = .accepted
        }
        return finding
    }

    private func chosenSeverity(of finding: Finding) -> Finding.Severity {
        if finding.neverFails { return finding.severity }
        if failsOnGraveFindings, finding.standing == .grave, !finding.isInTest { return .violation }
        if strictOnlyKinds.contains(finding.kind), finding.isInTest || finding.standing == .ofSeed {
            return finding.severity == .deviation ? .deviation : .warning
        }
        return severities[finding.kind] ?? finding.severity
    }

    /// Whether a known deviation or the baseline would keep this finding of a check from failing the run.
    package func excuses(_ finding: Finding, in check: Check) -> Bool {
        var finding = finding
        finding.checkName = check.fullName
        return judged(finding, in: check).severity != .violation
    }

    /// Fails a run that the server has kept from reaching its end, whatever the baseline accepts.
    package mutating func endEarly(because reason: String) {
        outage = reason
        hasEndedEarly = true
        guard counts.contractViolations == 0 else { return }
        let finding = Finding(
            .response, cause: "the run ended early", message: "the run ended early: \(reason)",
            advice: "run the suite again when the server works; a baseline cannot accept this", severity: .violation)
        _ = isNews(finding.settled)
    }

    package mutating func add(strictFailures failures: [StrictFailure]) {
        for failure in failures where strictFailures.count < findingLimit {
            let isKnown = strictFailures.contains {
                $0.kind == failure.kind && $0.cause == failure.cause && $0.advice == failure.advice
            }
            if !isKnown { strictFailures.append(failure) }
        }
    }

    /// Call this at the end of a test run. If the test runner failed, the findings that failed tests in strict mode
    /// become violations. A runner that passed has expected or retried those failures, and the report must agree.
    package mutating func countStrictFailures() {
        if counts.failed > 0 { fail(on: strictFailures) }
    }

    package mutating func fail(on failures: [StrictFailure]) {
        for (index, finding) in findings.enumerated() where [.warning, .deviation].contains(finding.severity) {
            guard let failure = failures.first(where: { $0.isAbout(finding) }) else { continue }
            findings[index].severity = .violation
            // The same cause may have come first in a test that is not strict.
            findings[index].source = failure.source ?? finding.source
        }
    }

    /// Marks all violations as accepted, after they have been written to a new baseline. Such a run passes.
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

    /// Adds a note for each baseline entry that the run has looked for and not found.
    package mutating func noteWhatIsGone() {
        for words in baseline?.gone(from: self) ?? [] {
            notes.append("no longer occurs; remove it from the baseline: \(words)")
        }
    }

    /// Notes that something was not checked.
    package mutating func addUnchecked(_ reason: String) { addUnchecked(reason, count: 1) }

    /// The size of the document limits these, so all are kept.
    package mutating func addUnchecked(partOfDocument reason: String) { unchecked[reason, default: 0] += 1 }

    package mutating func addUnchecked(in checked: CheckedExchange) {
        for reason in checked.unchecked { addUnchecked(reason) }
        uncheckedBodyCount += checked.uncheckedBodyCount
    }

    mutating func addUnchecked(_ reason: String, count: Int, isBody: Bool = false) {
        if isBody { uncheckedBodyCount += count }
        // The number of distinct reasons is limited, because some of them quote what a server sent.
        let key = unchecked[reason] != nil || unchecked.count < 100 ? reason : "other reasons"
        unchecked[key, default: 0] += count
    }

    /// Whether `checks` holds reasons for the run's failure, such as a failed command, instead of test cases.
    var checksAreReasons: Bool { kind == .tests || couldNotRun }

    /// Makes this the report of a run that has ended before it had a result.
    package mutating func abandon(_ command: String, because reason: String) {
        checks = [Check(name: SecretMask.masked(text: reason), scenario: command, outcome: .failed)]
        couldNotRun = true
    }

    /// Whether the run has failed, which gives exit code 1.
    package var hasFailed: Bool {
        counts.failed > 0 || counts.contractViolations > 0 || !isCoveredEnough || !operationGate.isMet(by: coverage)
    }

    /// Whether the user has asked for a minimum of statuses or of operations.
    package var hasMinimum: Bool { minimumCoverage != nil || operationGate.minimum != nil }

    package var isCoveredEnough: Bool { minimumCoverage.map { coverage.gatedPercentage >= $0 } ?? true }
}

/// Findings that share a key are grouped.
private struct FindingKey: Hashable {
    let cause: String
    let kind: Finding.Kind
    let severity: Finding.Severity
}

extension Finding.Severity {
    /// The reason for skipping a check whose finding has this severity and is not a new violation.
    fileprivate var again: String {
        switch self {
        case .violation, .warning: "already reported"
        case .accepted: "accepted"
        case .deviation: "known deviation"
        }
    }
}
