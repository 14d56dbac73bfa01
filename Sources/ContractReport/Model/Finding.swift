public import OpenAPIContract

/// Something that was not as it should be, with its evidence.
///
/// In a report all findings of one cause are one: the first is the example, the others are counted.
public struct Finding: Sendable, Hashable {
    public enum Severity: String, Sendable, Hashable, CaseIterable {
        /// The server, or what stands before it, broke the contract: the report is red.
        case violation = "breach"
        /// Worth a look; the report stays as it is. A request that breaks the document, for one.
        case warning
        /// A contract violation that the baseline knows.
        case accepted
        /// A contract violation that the real server is known for.
        case deviation = "habit"
    }

    /// What was expected beyond the document, in words.
    public struct Expectation: Sendable, Hashable {
        /// `status 404`
        public var expected: String
        /// `status 200`
        public var found: String
        package var subject = Subject.other

        public init(expected: String, found: String) {
            self.expected = expected
            self.found = found
        }
    }

    public var severity: Severity
    package internal(set) var kind = Kind.response
    var summary: Summary?
    /// ``Check/fullName`` of the check it belongs to.
    public var checkName: String?
    public var operationID: String?
    /// Where the exchange is from, when that is not this run: `entry 3 of traffic.har`.
    public var source: String?
    /// Nil when the finding is about no single exchange.
    public var exchange: RecordedExchange?
    /// What something between client and server did; nothing else counts then.
    public var fault: GatewayFault?
    /// How the exchange breaks the document: faults of one cause.
    public var violations: [Violation]
    public var expectation: Expectation?
    /// The known deviation that explains it.
    public internal(set) var deviation: KnownDeviation?

    /// How often it was met.
    public internal(set) var count = 1
    /// Each place it was met, in order.
    var occurrences: [Occurrence] = []
    /// The operations it was met at, in the order met.
    public private(set) var operationIDs: [String] = []
    /// The checks it was met in, in the order met.
    public private(set) var checkNames: [String] = []
    /// Its cause at every place it was met, and what followed from it there.
    private(set) var causes: Set<Cause> = []
    /// Of its most serious occurrence.
    private(set) var seriousness = Seriousness.behaviour
    /// What the check expected besides, of an exchange that breaks the document anyway.
    private var consequences: [Expectation] = []

    public init(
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

    /// The number of faults it tells of.
    public var faultCount: Int { fault == nil && summary == nil ? violations.count + (expectation == nil ? 0 : 1) : 1 }

    /// Takes in what a check found wrong with the same exchange: one exchange counts once.
    public mutating func absorb(_ consequence: Expectation) { consequences.append(consequence) }

    /// Ready to be compared and counted: with its causes and places.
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

    /// With its own occurrence, and fit to be shown. This reads the bodies, so it is only for what a report keeps.
    func kept(asExample isExample: Bool = false) -> Finding {
        var finding = withoutRepeatedSecrets(isExample: isExample)
        if occurrences.isEmpty { finding.occurrences = [finding.occurrence] }
        return finding
    }

    /// Counts another finding of the same cause. Beyond `occurrenceLimit`, only an operation's first occurrence is kept.
    mutating func add(_ other: Finding, occurrenceLimit: Int) {
        if occurrences.count < occurrenceLimit || !other.operationIDs.allSatisfy(operationIDs.contains) {
            occurrences += other.kept().occurrences
        }
        count += other.count
        seriousness = min(seriousness, other.seriousness)
        causes.formUnion(other.causes)
        operationIDs += other.operationIDs.filter { !operationIDs.contains($0) }
        checkNames += other.checkNames.filter { !checkNames.contains($0) }
    }

    mutating func removeOccurrence(in place: String?) {
        count -= 1
        if let index = occurrences.lastIndex(where: { $0.source == place }) { occurrences.remove(at: index) }
        if let first = occurrences.first { source = first.source }
    }
}
