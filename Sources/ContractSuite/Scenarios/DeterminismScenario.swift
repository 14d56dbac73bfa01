import OpenAPIContract
import Scheduler0API
import Scheduler0Client

/// Checks that identical requests get identical responses, byte for byte. Documented: product decisions, Envelope.
enum DeterminismScenario {
    static let scenario = Scenario("determinism", "identical requests get identical responses") {
        test async throws(Stop) in
        guard
            try await test.check(
                "a project and a local executor can be created", nil, { _ = try await JobFixture(test) }) != nil
        else { return }
        for operation in test.document.operations {
            guard operation.method == "GET", operation.scope == .read, !operation.pathTemplate.contains("{") else {
                continue
            }
            try await test.check("\(operation.id) returns the same response twice", operation.id) {
                try await test.despiteOtherRuns {
                    let first = try await test.raw("GET", operation.path())
                    let second = try await test.raw("GET", operation.path())
                    try test.expectEqual(second.status, first.status, "status")
                    try test.expect(
                        second.body == first.body, String(decoding: first.body.prefix(200), as: UTF8.self),
                        found: String(decoding: second.body.prefix(200), as: UTF8.self))
                }
            }
        }
    }
}
