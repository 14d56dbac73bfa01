package import Testing

/// How the worlds of a test depart from the shipped default, because its subject is what a quirk would hide.
package struct MockChoice: TestTrait, TestScoping {
    @TaskLocal package static var current = MockChoice()

    package var isDocumented = false
    package var absentQuirks: [String] = []

    package func provideScope(
        for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
    ) async throws {
        try await Self.$current.withValue(self, operation: function)
    }
}

extension Trait where Self == MockChoice {
    /// The profile `documented`, at API level 1.0.
    package static var documented: Self { MockChoice(isDocumented: true) }

    package static func without(_ quirks: String...) -> Self { MockChoice(absentQuirks: quirks) }
}
