/// One thing that was tried, and whether it held.
public struct Check: Sendable, Hashable {
    public enum Outcome: Sendable, Hashable {
        case passed
        /// The findings of the same report that name this check say why.
        case failed
        case skipped(reason: String)
    }

    /// Unique within its scenario: `a job without project is refused`.
    public var name: String
    /// Checks that belong together and run in order: `jobs`, `credentials`.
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
