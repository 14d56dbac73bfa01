/// Which quirks a server has, as far as probes through its public API can tell.
package struct Calibration: Sendable {
    package enum Outcome: Sendable, Hashable {
        case present, absent
        /// A response fits neither behaviour.
        case unrecognized
        /// The probe needs other credentials or `--may-harm`, or the server failed before it could decide.
        case notProbed
        /// The response is possible with and without the quirk.
        case inconclusive
        /// The server behaves as with the quirk, but so does API level 1.2 without it.
        case presentOrNewerAPI

        /// Nil when undecided.
        package var isPresent: Bool? { self == .present ? true : self == .absent ? false : nil }
    }

    package struct Result: Error, Sendable {
        package let outcome: Outcome
        /// The evidence, or why there is none; one line, with secrets masked.
        package let reason: String
        /// Whether the probe was stopped by the scopes of the key.
        let lacksScope: Bool

        init(_ outcome: Outcome, _ reason: String, lacksScope: Bool = false) {
            self.lacksScope = lacksScope
            self.outcome = outcome
            self.reason = reason
        }
    }

    var results: [String: Result] = [:]
    /// Why probing stopped early.
    var outage: String?
    /// The server's API level, `1.0` or `1.2`, or nil if the probes could not tell.
    package internal(set) var apiLevel: String?
    /// Why the quirks of jobs could not be probed, with the remedy.
    package internal(set) var incompleteness: String?
    /// What the run left on the server, one line each.
    package internal(set) var notes: [String] = []

    package func result(for quirk: String) -> Result { results[quirk] ?? Result(.inconclusive, "no probe") }
}
