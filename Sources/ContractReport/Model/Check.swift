/// One test case and its outcome.
public struct Check: Sendable, Hashable {
    public enum Outcome: Sendable, Hashable {
        case passed
        /// The report's findings that name this check give the reasons.
        case failed
        case skipped(reason: String)
    }

    /// A name that is unique within the scenario, such as `a job without project is refused`.
    public var name: String
    /// The name of the group of checks that run in order with this one, such as `jobs` or `credentials`.
    public var scenario: String
    /// The operation the check is about, when it is about one.
    public var operationID: String?
    public var outcome: Outcome
    public var durationMilliseconds: Double

    public init(
        name: String, scenario: String, operationID: String? = nil, outcome: Outcome, durationMilliseconds: Double = 0
    ) {
        self.name = name
        self.scenario = scenario
        self.operationID = operationID
        self.outcome = outcome
        self.durationMilliseconds = durationMilliseconds
    }

    /// `jobs: a job without project is refused`
    public var fullName: String { "\(scenario): \(name)" }
}
