import OpenAPIContract
import Scheduler0API
import Scheduler0Client

/// Checks that identical requests get responses that mean the same.
enum DeterminismScenario {
    static let scenario = Scenario("determinism", "identical requests get the same data") {
        test async throws(Stop) in
        guard
            try await test.check(
                "a project and a local executor can be created", nil, { _ = try await JobFixture(test) }) != nil
        else { return }
        for operation in test.operations.documented {
            guard operation.method == "GET", operation.scope == .read, !operation.hasPathParameter else {
                continue
            }
            let comparison = Comparison(operation.path(), test)
            try await test.check("\(operation.id) returns the same response twice", operation.id) {
                try await test.despiteOtherRuns {
                    let first = try await test.raw("GET", operation.path())
                    let second = try await test.raw("GET", operation.path())
                    try test.expectEqual(second.status, first.status, "status")
                    guard first.status == 200, first.body != second.body else { return }
                    let values = comparison.customValues
                    try await test.watchCustomValues(
                        from: values(first.content), to: values(second.content), mayLag: true
                    ) {
                        values(try test.expect(await test.raw("GET", operation.path()), status: 200).content)
                    }
                    let changed = comparison.changes(from: first.content, to: second.content)
                    if changed.isEmpty { return }
                    throw Mismatch(
                        expected: "the same data", found: "that \(changed.joined(separator: ", ")) changed",
                        formerExpected: first.text)
                }
            }
        }
    }
}
