import MockCore
import Synchronization

/// What a world remembers of its test, from the set-up to the verdict.
final class RunningTest: Sendable {
    private let current = Mutex<TestSetUp?>(nil)
    /// How often each cause had occurred at the last verdict.
    private let judged = Mutex<[String: Int64]>([:])

    func begin(_ setUp: TestSetUp) { current.withLock { $0 = setUp } }

    func setUp() throws(ControlError) -> TestSetUp {
        guard let setUp = current.withLock({ $0 }) else {
            throw ControlError(
                status: 409, error: "no test has begun in this world", hint: "PUT /__admin/test begins one")
        }
        return setUp
    }

    /// Leaves out what an earlier verdict has covered, so that a test in a shared world fails only for its own
    /// findings.
    func takeNew(_ findings: [TestFinding]) -> [TestFinding] {
        let counts = Dictionary(findings.map { ($0.cause, $0.count) }, uniquingKeysWith: +)
        let before = judged.withLock { judged in
            defer { judged = counts }
            return judged
        }
        return findings.filter { counts[$0.cause, default: 0] > before[$0.cause, default: 0] }
    }
}

/// Numbers the tests that have no name, so that reports and sweeps never take two of them for one.
final class UnnamedTests: Sendable {
    private let counts = Mutex<[String: Int]>([:])

    func nextName(at place: String) -> String {
        let number = counts.withLock { counts in
            counts[place, default: 0] += 1
            return counts[place, default: 0]
        }
        return number == 1 ? place : "\(place) #\(number)"
    }
}
