import ContractReport

/// The error that a failed expectation throws.
struct Mismatch: Error {
    let expected: String
    let found: String
    var about = Finding.Expectation.Subject.other
    /// The exchange at fault; by default the latest one.
    var source: Recorder.Recorded?
    /// The wording in the baselines of earlier releases, if it differs.
    var formerExpected: String?
    var formerFound: String?

    var expectation: Finding.Expectation {
        var expectation = Finding.Expectation(expected: expected, found: found, about: about)
        expectation.formerExpected = formerExpected
        expectation.formerFound = formerFound
        return expectation
    }
}
