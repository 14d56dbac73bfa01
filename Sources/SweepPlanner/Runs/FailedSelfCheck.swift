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
        /// Whether two copies of a webhook collide on something that only tests share, such as a database connection.
        case threads
    }

    /// A sentence for the summary that says what was switched off, and why.
    package let message: String
    /// The kind of fact that the package can no longer observe, or nil if no verdict depends on the check.
    var lost: Observation?
}

extension Trace {
    /// Reads a fact for this trace in a hook that cannot throw. An error is recorded as a failed self-check, which
    /// the server logs. If it occurs in the passing run, the summary reports it too.
    package mutating func notingError<Value>(of read: () throws -> Value) -> Value? {
        do { return try read() } catch {
            let check = FailedSelfCheck(
                message: "The mock could not read its database, so results may be wrong: \(error)")
            if !failedSelfChecks.contains(check) { failedSelfChecks.append(check) }
            return nil
        }
    }
}
