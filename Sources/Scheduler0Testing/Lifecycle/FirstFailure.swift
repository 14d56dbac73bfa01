import Synchronization

/// The first failure of a test. A sweep has to know of it, because a test goes on after a failed assertion.
final class FirstFailure: Sendable {
    struct Assertion {
        let message: String
        var location: String?
    }

    /// Asks the test runner for the first assertion that has failed.
    private let assertion: @Sendable () -> Assertion?
    private let isReported = Atomic(false)

    init(assertion: @escaping @Sendable () -> Assertion?) { self.assertion = assertion }

    var isAssertion: Bool { assertion() != nil }

    func markUnreported() { isReported.store(false, ordering: .relaxed) }

    /// The body of `POST sweep/failure`, once; nil if the test has neither failed an assertion nor thrown.
    func takeReport(thrown error: (any Error)?) -> JSON? {
        let failed = assertion()
        guard let message = failed?.message ?? error.map({ "\($0)" }), !isReported.exchange(true, ordering: .relaxed)
        else { return .none }
        return .fields([
            "kind": "test", "message": .string(message), "location": failed?.location.map(JSON.string),
            "isNoticedLate": .bool(failed != nil),
        ])
    }
}
