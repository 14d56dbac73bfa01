/// One test case and its outcome.
package struct Check: Sendable, Hashable {
    package enum Outcome: Sendable, Hashable {
        case passed
        /// The report's findings that name this check give the reasons.
        case failed
        case skipped(reason: String)
    }

    /// How far a check has come. Its outcome does not tell, because an excused violation makes it a skipped one.
    package enum Progress: Sendable, Hashable {
        case notRun
        /// It has ended at a failed expectation.
        case stopped
        case complete
    }

    /// A name that is unique within the scenario, such as `a job without project is refused`.
    package var name: String
    /// The name of the group of checks that run in order with this one, such as `jobs` or `credentials`.
    package var scenario: String
    /// The operation the check is about, when it is about one.
    package var operationID: String?
    package var outcome: Outcome
    package var durationMilliseconds: Double
    /// The full names of the checks that had its expectations in an earlier release.
    package var formerNames: [String] = []
    package var progress = Progress.notRun

    package init(
        name: String, scenario: String, operationID: String? = nil, outcome: Outcome, durationMilliseconds: Double = 0
    ) {
        self.name = name
        self.scenario = scenario
        self.operationID = operationID
        self.outcome = outcome
        self.durationMilliseconds = durationMilliseconds
    }

    /// `jobs: a job without project is refused`
    package var fullName: String { "\(scenario): \(name)" }

    /// Every name under which a baseline can list its violations.
    var names: [String] { [fullName] + formerNames }
}
