import Synchronization
import Testing

/// Runs `body` with a world of its own, which is deleted afterwards.
///
/// ```swift
/// @Test func aReportEveryDay() async throws {
///     try await withWorld { world in
///         try await world.deliver { webhook in try await app.handle(webhook.job) }
///         try await app.schedule(with: world.client())
///         #expect(try await world.advance(by: .days(7)).succeeded == 7)
///     }
/// }
/// ```
///
/// The world is on the server of `exec` or `sweep` if there is one, and otherwise on a server in this process. If
/// `body` throws or an expectation in it fails, the world's report is printed.
///
/// - Throws: What `body` throws, or ``TestWorld/Failure`` if the world cannot be set up or a finding fails the test.
public func withWorld<Value>(
    _ options: TestWorld.Options = .init(), isolation: isolated (any Actor)? = #isolation, fileID: String = #fileID,
    line: Int = #line, _ body: (TestWorld) async throws -> Value
) async throws -> Value {
    let test = Test.current.map(TestIdentity.init) ?? TestIdentity(name: "\(fileID):\(line)", isUnique: false)
    let first = Mutex<FirstFailure.Assertion?>(nil)
    let world = try await TestWorld(beginning: test, options, FirstFailure { first.withLock { $0 } })
    var result = Result<Value, any Error>.failure(CancellationError())
    // A matcher that accepts nothing sees each issue and changes none, so a test needs no trait.
    await withKnownIssue(isIntermittent: true) {
        _ = isolation  // Capturing it keeps the closure on the caller's actor.
        do { result = .success(try await body(world)) } catch { result = .failure(error) }
    } matching: { issue in
        let assertion = FirstFailure.Assertion(
            message: "\(issue.kind)" + issue.comments.map { ": \($0)" }.joined(),
            location: issue.sourceLocation.map { "\($0.fileName):\($0.line)" })
        if issue.isFailure { first.withLock { $0 = $0 ?? assertion } }
        return false
    }
    try await world.end(after: result)
    return try result.get()
}

extension TestIdentity {
    fileprivate init(_ test: Test) {
        let function = "\(test.id.moduleName).\(test.id.nameComponents.joined(separator: "/"))"
        let pattern = function.map { #"\^$.|?*+()[]{}"#.contains($0) ? "\\\($0)" : "\($0)" }.joined()
        self.init(name: function, selection: ["--testing-library", "swift-testing", "--filter", "^\(pattern)/"])
        guard let testCase = Test.Case.current, testCase.isParameterized else { return }
        if let arguments = Self.arguments(of: testCase) {
            name += " [\(arguments.joined(separator: ", "))]"
        } else {
            isUnique = false
        }
    }

    /// Swift Testing has no public way to tell the cases of a test apart. Nil if its private layout has changed.
    private static func arguments(of testCase: Test.Case) -> [String]? {
        let arguments = Mirror(reflecting: testCase).descendant("_kind", "parameterized", "arguments") as? [Any] ?? []
        let values = arguments.compactMap { Mirror(reflecting: $0).descendant("value") }
        return values.isEmpty ? nil : values.map { String(describingForTest: $0) }
    }
}
