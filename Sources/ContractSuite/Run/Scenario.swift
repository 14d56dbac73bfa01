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

/// Ends the run: it was interrupted, or the first failure was to be the last.
struct Stop: Error {}
