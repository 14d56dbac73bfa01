/// How a test ended by its own assertions.
enum TestOutcome: String {
    case passed, failed, skipped

    /// The errors of `Test.cancel` and of `XCTSkip`. They are known by name because the first is not public.
    private static let skips = ["SkipInfo", "XCTSkip"]

    init<Value>(_ result: Result<Value, any Error>, hasFailedAssertion: Bool) {
        switch result {
        case _ where hasFailedAssertion: self = .failed
        case .failure(let error): self = Self.skips.contains("\(type(of: error))") ? .skipped : .failed
        // A time limit cancels the test's task, and records its issue outside the test.
        case .success: self = Task.isCancelled ? .failed : .passed
        }
    }
}
