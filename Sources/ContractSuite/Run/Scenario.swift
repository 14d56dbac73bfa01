/// Checks that belong together and run in order.
///
/// A scenario makes what it needs by itself, so that each can be run alone.
struct Scenario: Sendable {
    /// What `--only` selects by.
    let name: String
    /// One line for `--list`.
    let summary: String
    let run: @Sendable (TestContext) async throws(Stop) -> Void

    init(_ name: String, _ summary: String, _ run: @escaping @Sendable (TestContext) async throws(Stop) -> Void) {
        self.name = name
        self.summary = summary
        self.run = run
    }
}

/// Thrown to end the run early: after an interrupt, when the server is lost, or at the first failure with `failsFast`.
struct Stop: Error {}
