/// Something that a test package cannot do, because a private interface of its language or runner has changed.
package struct FailedSelfCheck: Codable, Hashable, Sendable {
    /// A kind of fact that rules depend on.
    enum Observation: String, Codable, Sendable {
        /// Whether the test or the application makes an API call.
        case callers
        /// What the application returns to the test.
        case returns
        /// Whether an error was raised on purpose.
        case errorOrigin
        /// When the test first fails.
        case firstFailure
        /// That two copies of a webhook do not disturb each other through what only the test shares.
        case threads
    }

    /// It says what was switched off, and why.
    let message: String
    /// This is nil if no verdict depends on the check.
    var lost: Observation?
}
