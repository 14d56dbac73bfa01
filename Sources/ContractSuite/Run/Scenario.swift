/// Checks that belong together and run in order.
///
/// A scenario makes what it needs by itself, so that each can be run alone.
struct Scenario: Sendable {
    typealias Checks = @Sendable (TestContext) async throws(Stop) -> Void

    /// What `--only` selects by.
    let name: String
    /// One line for `--list`.
    let summary: String
    let run: Checks

    /// The checks whose requests can end the node. They come after all scenarios and the clean-up.
    let finale: Checks?

    init(_ name: String, _ summary: String, _ run: @escaping Checks, finale: Checks? = nil) {
        self.name = name
        self.summary = summary
        self.run = run
        self.finale = finale
    }

    /// This scenario under a ``QuotaWatch``.
    var runningJobs: Scenario { Scenario(name, summary, QuotaWatch.watching(run), finale: finale) }
}

/// Thrown to end the run early: after an interrupt, when the server is lost, or at the first failure with `failsFast`.
struct Stop: Error {}
