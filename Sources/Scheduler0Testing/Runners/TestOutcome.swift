/// How a test ended by its own assertions.
enum TestOutcome: String {
    case passed, failed, skipped

    /// The errors of `Test.cancel` and of `XCTSkip`. They are known by name because the first is not public.
    private static let skips = ["SkipInfo", "XCTSkip"]

    init(thrown error: (any Error)?) {
        if let error {
            self = Self.skips.contains("\(type(of: error))") ? .skipped : .failed
        } else {
            // A time limit cancels the test's task, and records its issue outside the test.
            self = Task.isCancelled ? .failed : .passed
        }
    }
}
