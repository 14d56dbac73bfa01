/// The result of running one test under one variant.
package struct VariantResult: Codable, Sendable {
    package enum Outcome: String, Codable, Sendable {
        case passed, finding, risk, flaky, tiedToDates, countsRequests, notReached
        /// The application noticed the failure and reported it.
        case reported = "notRetried"
        /// The test depends on when a webhook arrives, which the event changes.
        case tiedToTiming
        /// The trace shows a bug that no assertion notices. It is listed among the risks, without a reproduction.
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
    /// The lines of the application that made the API call or the declared call.
    var caller: String?
    /// The lines of the webhook handler, or its method and path if the lines are unknown.
    var handler: String?
    /// The ID of the variant under which the test fails. Only a finding or a reproducible risk has one.
    package internal(set) var reproduction: String?
    var failure: TestFailure?
    var differences: [String]?
    /// The index, among the trial's runs, of the one that shows this result.
    package var run: Int?
    /// Whether the application retried the failed request. If it did not, `outage` and `retry-after` are not tried.
    var wasRetried: Bool?
    /// The start date from which the test fails because it has fixed dates. Later trials use it to skip reruns.
    var failsFrom: Int64?
    /// The front end sets the command, the marker and the paths of the recordings.
    package var command: String?
    var marker: String?
    package var recordings: [String]?

    init(_ variant: Variant, _ verdict: Verdict) {
        self.variant = variant.id
        cause = variant.cause
        outcome = verdict.outcome
        rule = verdict.rule
        if isReproducible { reproduction = variant.id }
    }

    /// Whether a run under this variant fails.
    var isReproducible: Bool { outcome == .finding || outcome == .risk }
}
