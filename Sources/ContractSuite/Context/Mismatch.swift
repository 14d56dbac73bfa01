import ContractReport

/// The error that a failed expectation throws.
struct Mismatch: Error {
    let expected: String
    let found: String
    var about = Finding.Expectation.Subject.other
    /// The exchange at fault; by default the latest one.
    var source: Recorder.Recorded?
}
