/// What became of one variant of one test.
package struct VariantResult: Codable, Sendable {
    package enum Outcome: String, Codable, Sendable {
        case passed, finding, risk, flaky, tiedToDates, countsRequests, notReached
        /// The application noticed the failure and reported it.
        case reported = "notRetried"
        /// The test looks at a moment that the event has to move.
        case tiedToTiming
        /// The world shows a mistake that no assertion notices. Listed among the risks, without a reproduction.
        case unnoticed
        /// A webhook to a host that the passing run did not call was not sent.
        case withheld
    }

    package let variant: String
    let cause: String
    package let outcome: Outcome
    /// The name of the rule that gave the outcome.
    let rule: String?
    var event: String?
    /// What the application did wrong, or why this is only a risk.
    var reason: String?
    var remedy: String?
    var caller: String?
    var failure: TestFailure?
    var differences: [String]?
    /// The index, among the trial's runs, of the one that shows this result.
    package var run: Int?
    /// For later trials: whether the application sent the failed request again.
    var wasRetried: Bool?
    /// For later trials: the start from which the test fails because it names its dates.
    var failsFrom: Int64?
    /// Set by the front end: what to paste, and where recordings were saved.
    package var command: String?
    var marker: String?
    package var recordings: [String]?

    init(_ variant: Variant, _ verdict: Verdict) {
        self.variant = variant.id
        cause = variant.cause
        outcome = verdict.outcome
        rule = verdict.rule
    }

    /// Whether a run under this variant fails.
    package var isReproducible: Bool { outcome == .finding || outcome == .risk }
}
