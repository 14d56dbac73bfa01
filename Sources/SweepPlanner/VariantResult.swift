/// What became of one variant of one test.
package struct VariantResult: Codable, Sendable {
    package enum Outcome: String, Codable, Sendable {
        case passed, finding, risk, flaky, tiedToDates, countsRequests, notReached
        /// The application noticed the failure and reported it.
        case notRetried
        /// The test looks at a moment that the event has to move.
        case tiedToTiming
        /// The world shows a mistake that no assertion notices. Listed among the risks, without a reproduction.
        case unnoticed
    }

    package let variant: String
    var cause: String
    package let outcome: Outcome
    var event: String?
    /// What the application did wrong, or why this is only a risk.
    var reason: String?
    var remedy: String?
    var caller: String?
    var failure: TestFailure?
    var differences: [String]?
    /// Set by the front end: what to paste, and where recordings were saved.
    package var command: String?
    var marker: String?
    package var recordings: [String]?

    /// Whether a run under this variant fails.
    package var isReproducible: Bool { outcome == .finding || outcome == .risk }
}

/// What the evidence of one failed run says.
struct Verdict {
    let outcome: VariantResult.Outcome
    let reason: String?

    init(_ outcome: VariantResult.Outcome, _ reason: String? = nil) {
        self.outcome = outcome
        self.reason = reason
    }

    static let finding = Verdict(.finding)
    static let reported = Verdict(.notRetried)

    static func risk(_ reason: String?) -> Verdict { Verdict(.risk, reason) }

    /// A wait may well have a limit that is longer than ours.
    static func timeout(_ trace: Trace, passing: Trace) -> Verdict {
        trace.endsInLoop(unlike: passing)
            ? Verdict(.finding, "the application kept repeating one request, although the response was final")
            : .slow
    }

    static let slow = risk("the application was still waiting at the sweep's time limit; its own may be longer")
}
