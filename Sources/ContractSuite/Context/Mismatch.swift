/// Something is not as it must be.
struct Mismatch: Error {
    let expected: String
    let found: String
    /// The exchange at fault; by default the latest one.
    var source: Recorder.Recorded?
}
