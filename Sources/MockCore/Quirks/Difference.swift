/// A case in which the real server handles a request or a run otherwise than its documentation says.
package struct Difference: Hashable, Sendable {
    /// The name in the list of differences, such as `cron-seconds-first`.
    package let name: String
    /// A JSON pointer to the cause in the request. It is empty if the cause is the whole request.
    package let pointer: String
    /// What the real server would have done.
    package internal(set) var sentence: String
    /// How to write the request so that the mock and the real server behave alike.
    package internal(set) var instead: String
    package internal(set) var verdict = QuirkFacts.Verdict.warns
    /// Whether the mock has done as the real server does.
    package internal(set) var isReproduced = false
    /// A seed's difference only warns, even in strict mode.
    package internal(set) var isOfSeed = false

    /// The name of the only difference that is not a quirk: a route of level 1.2 was called at level 1.0.
    static let apiLevel = "api-level"
    package static let names = Quirk.allCases.map(\.name) + [apiLevel]

    package var failsTest: Bool { if case .fails = verdict { true } else { false } }

    /// Differences of one name are counted together only if their advice is the same, so that no advice is hidden.
    package func isCounted(with other: Difference) -> Bool {
        name == other.name && instead == other.instead && verdict == other.verdict
            && isReproduced == other.isReproduced && isOfSeed == other.isOfSeed
    }
}
