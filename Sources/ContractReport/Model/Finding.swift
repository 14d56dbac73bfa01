package import OpenAPIContract

/// A contract violation or a warning, with its evidence.
///
/// A report merges findings that have the same cause. It keeps the first as the example and counts the others.
package struct Finding: Sendable, Hashable {
    package enum Severity: String, Sendable, Hashable, CaseIterable {
        /// The server or a gateway in front of it violated the contract. This fails the run.
        case violation = "breach"
        /// A problem that does not fail the run, such as a request that violates the OpenAPI document.
        case warning
        /// A finding that the user has accepted, for example in a baseline.
        case accepted
        /// A contract violation that is a known deviation of the real server, or a quirk that the mock has reproduced.
        case deviation = "habit"
    }

    /// A failed expectation that does not come from a schema, described for people.
    package struct Expectation: Sendable, Hashable {
        /// For example, `status 404`.
        package var expected: String
        /// For example, `status 200`.
        package var found: String
        package var subject = Subject.other
        /// The wording of earlier releases, if it differs. Their baselines identify the cause by it.
        package var formerExpected: String?
        package var formerFound: String?

        package init(expected: String, found: String) {
            self.expected = expected
            self.found = found
        }
    }

    /// What a finding of a test run means with no option.
    package enum Standing: Sendable, Comparable {
        /// It is a warning, also in strict mode.
        case ofSeed
        case usual
        /// It fails the test.
        case grave
    }

    package var severity: Severity
    package var standing = Standing.usual
    /// Whether it is a difference from the documentation in which the mock has done as the real server does.
    package var isReproduced = false
    /// Whether it belongs to a test, whose package decides if it fails.
    package var isInTest = false
    package internal(set) var kind = Kind.response
    var summary: Summary?
    /// ``Check/fullName`` of the check it belongs to.
    package var checkName: String?
    package var operationID: String?
    /// What those two were before ``OperationNames`` replaced them.
    var builtInCheckName: String?
    var builtInOperationID: String?
    /// Where the exchange came from, such as a user's test or an entry of a HAR file.
    package var source: String?
    /// This is nil if the finding is not about a single exchange.
    package var exchange: RecordedExchange?
    /// A gateway's fault. If it is set, it takes precedence over `violations` and `expectation`.
    package var fault: GatewayFault?
    /// The exchange's violations of the OpenAPI document, all with the same cause.
    package var violations: [Violation]
    package var expectation: Expectation?
    /// The name of the request's API, if the run checks another one. Such a finding is never more than a warning.
    package var uncheckedAPI: String?
    /// Findings with the same value are reported as one, although a baseline lists each cause.
    var group: String?
    /// The known deviation that explains it.
    package internal(set) var deviation: KnownDeviation?

    /// The number of times that the cause occurred.
    package internal(set) var count = 1
    /// The occurrences in order. There may be fewer than `count`, because a report can limit them.
    var occurrences: [Occurrence] = []
    /// The operations in which the cause occurred, in order of first occurrence.
    package private(set) var operationIDs: [String] = []
    /// The checks in which the cause occurred, in order of first occurrence.
    package private(set) var checkNames: [String] = []
    /// The causes of all occurrences and of their `consequences`. A baseline must accept all of them.
    private(set) var causes: Set<Cause> = []
    /// The seriousness of the worst occurrence.
    private(set) var seriousness = Seriousness.behaviour
    /// The check's failed expectations that this finding has caused.
    private var consequences: [Expectation] = []

    package init(
        severity: Severity = .violation, checkName: String? = nil, operationID: String? = nil, source: String? = nil,
        exchange: RecordedExchange?, fault: GatewayFault? = nil, violations: [Violation] = [],
        expectation: Expectation? = nil
    ) {
        self.severity = severity
        self.checkName = checkName
        self.operationID = operationID
        self.source = source
        self.exchange = exchange
        self.fault = fault
        self.violations = violations
        self.expectation = expectation
    }

    /// The number of individual violations and failed expectations in this finding.
    package var faultCount: Int { fault == nil && summary == nil ? violations.count + (expectation == nil ? 0 : 1) : 1 }

    /// Whether only the wording of a message differs from what was expected.
    var isAboutWording: Bool { expectation?.subject == .message }

    /// Adds a failed expectation that this finding has caused, so that one fault is reported once.
    package mutating func absorb(_ consequence: Expectation) { consequences.append(consequence) }

    /// A copy with its causes, seriousness, operations and checks filled in, ready to be grouped with others.
    var settled: Finding {
        var finding = self
        finding.causes = [cause]
        finding.seriousness = Seriousness(of: self, [expectation].compactMap(\.self) + consequences)
        for consequence in consequences { finding.causes.insert(Finding.cause(consequence, checkName)) }
        var seen: Set<String> = []
        let operations = occurrences.isEmpty ? [operationID] : occurrences.map(\.operationID)
        finding.operationIDs = operations.compactMap(\.self).filter { seen.insert($0).inserted }
        finding.checkNames = [checkName].compactMap(\.self)
        return finding
    }

    /// Returns a copy that lists its own occurrence and has repeated secrets masked. This scans the bodies, so call it
    /// only for findings that a report keeps.
    func kept(asExample isExample: Bool = false) -> Finding {
        var finding = withoutRepeatedSecrets(isExample: isExample)
        if occurrences.isEmpty { finding.occurrences = [finding.occurrence] }
        return finding
    }

    /// Counts another finding of the same cause. Past `occurrenceLimit`, only an operation's first occurrence is kept.
    mutating func add(_ other: Finding, occurrenceLimit: Int) {
        if occurrences.count < occurrenceLimit || !other.operationIDs.allSatisfy(operationIDs.contains) {
            occurrences += other.kept().occurrences
        }
        if other.standing > standing { (standing, summary, source) = (other.standing, other.summary, other.source) }
        if !other.isReproduced { isReproduced = false }
        count += other.count
        seriousness = min(seriousness, other.seriousness)
        causes.formUnion(other.causes)
        operationIDs += other.operationIDs.filter { !operationIDs.contains($0) }
        checkNames += other.checkNames.filter { !checkNames.contains($0) }
    }

    mutating func removeOccurrence(in place: String?) {
        count -= 1
        if let index = occurrences.lastIndex(where: { $0.source == place }) { occurrences.remove(at: index) }
        // The example may have been the occurrence that is gone.
        guard let first = occurrences.first else { return }
        source = first.source
        if kind == .difference { summary?.message = first.message }
    }
}
