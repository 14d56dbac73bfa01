public import ContractReport

/// How a suite is run.
public struct SuiteOptions: Sendable {
    /// Whose word counts where the real server departs from its documents.
    public enum Profile: String, Sendable, CaseIterable {
        case documented, server
    }

    /// Names of scenarios, or beginnings of them; empty runs all.
    public var only: [String] = []
    /// Names of scenarios, or beginnings of them, that are left out.
    public var except: [String] = []
    /// Ends after the first check that fails.
    public var failsFast = false
    /// The longest one exchange may take.
    public var timeout = Duration.seconds(60)
    /// The longest an async task may take.
    public var taskTimeout = Duration.seconds(60)
    /// Requests a second, at most; nil for as many as the server takes.
    public var rate: Double?
    /// Order and data follow from this number.
    public var seed: UInt64 = 0
    /// The least share of the responses that a request can provoke, in percent.
    public var minimumCoverage: Double?
    /// Contract violations that are accepted.
    public var baseline: Baseline?
    /// With `server`, the real server's known ways are listed as such.
    public var profile = Profile.documented
    /// Also does what would harm a cluster in use: rotates secrets, restores backups, sends nodes away, uses up quotas.
    /// Nil: only where the API under test is proven to be this mock.
    public var mayHarm: Bool?
    /// The longest to wait for a server that keeps rejecting a request with `Retry-After`.
    package var maximumWait = Duration.seconds(15)
    package var userAgent = "scheduler0-mock"
    /// Quirks that are known to be present or absent, by name; `profile` decides the others.
    package var quirks: [String: Bool] = [:]

    public init() {}

    /// Whether every scenario runs: only then can it be said what is missing.
    var isWhole: Bool { only.isEmpty && except.isEmpty }
}
