/// A case in which the real server handles a request or a run otherwise than its documentation says.
package struct Difference: Hashable, Sendable {
    /// What it means for a test.
    package enum Standing: Sendable {
        /// It is a warning, also in strict mode.
        case ofSeed
        /// The mock has done as the real server does. Only strict mode mentions it.
        case reproduced
        /// As `reproduced`, but the run's summary names it.
        case announced
        /// The mock has done as the real server does, and it fails a test with no option, because no response shows it.
        case reproducedHarm
        /// It is a warning, and fails in strict mode.
        case usual
        /// It fails a test with no option.
        case grave
    }

    /// The name in the list of differences, such as `cron-seconds-first`.
    package let name: String
    /// A JSON pointer to the cause in the request. It is empty if the cause is the whole request.
    package let pointer: String
    /// What the real server would have done.
    package internal(set) var sentence: String
    /// How to write the request so that the mock and the real server behave alike.
    package internal(set) var instead: String
    package internal(set) var standing = Standing.usual

    /// The name of the only difference that is not a quirk: a route of level 1.2 was called at level 1.0.
    static let apiLevel = "api-level"
    package static let names = Quirk.allCases.map(\.name) + [apiLevel]

    package var isReproduced: Bool { standing == .reproduced || standing == .announced || standing == .reproducedHarm }

    /// Differences of one name are counted together only if their advice is the same, so that no advice is hidden.
    package func isCounted(with other: Difference) -> Bool {
        name == other.name && instead == other.instead && standing == other.standing
    }
}
