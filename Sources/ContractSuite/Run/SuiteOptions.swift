package import ContractReport

package struct SuiteOptions: Sendable {
    /// The behaviour to expect where the real server departs from its documentation.
    package enum Profile: String, Sendable, CaseIterable {
        case documented, server
    }

    /// The names or name prefixes of the scenarios to run. If it is empty, all of them run.
    package var only: [String] = []
    /// The names or name prefixes of the scenarios to leave out.
    package var except: [String] = []
    /// Ends after the first check that fails.
    package var failsFast = false
    /// The longest wait for a response, or for a run that is due.
    package var timeout = Duration.seconds(60)
    /// An async task gets this long even if `timeout` is shorter.
    package var minimumTaskWait = Duration.seconds(60)
    /// Receives the webhooks of the scenario `webhooks`, which is skipped without it.
    package var inbox: WebhookInbox?
    /// The maximum number of requests per second, or nil for no limit.
    package var rate: Double?
    /// The random seed for the order of the scenarios and for their test data.
    package var seed: UInt64 = 0
    /// The run fails if it sees a smaller percentage of the documented responses that a request can trigger.
    package var minimumCoverage: Double?
    /// Contract violations that are accepted.
    package var baseline: Baseline?
    /// With `server`, the real server's known deviations are listed but do not fail the run.
    package var profile = Profile.documented
    /// Whether to expect the quirks that a server has on, if it is proven to be the mock.
    package var takesMocksQuirks = false
    /// Whether the user has asked for a verdict without jobs.
    package var leavesJobsOut = false
    /// Whether the run may spend executions in the user's account.
    package var runsJobs = false
    /// Whether the cluster is for testing, and nobody needs it meanwhile. ``Permissions`` says what that allows.
    package var isTestCluster = false
    /// Whether the cluster can be thrown away, which implies `isTestCluster`.
    package var mayHarm = false
    /// Is called before each scenario, with a line such as `scenario 3 of 39: routing`.
    package var announce: @Sendable (String) -> Void = { _ in }
    /// Is called with a line that the user must see at once, such as the reason for a long wait.
    package var inform: @Sendable (String) -> Void = { _ in }
    /// Whether the server may have `running-jobs-are-requeued`, from which ``QueueLead`` protects it.
    package var guardsRestartedNode = true
    /// The longest to wait for a server that keeps rejecting a request with `Retry-After`.
    package var maximumWait = Duration.seconds(15)
    package var userAgent = "scheduler0-mock"
    /// Quirks that are known to be present or absent, by name; `profile` decides the others.
    package var quirks: [String: Bool] = [:]

    package init() {}

    /// Whether `only` and `except` select the scenario with this name.
    package func selects(_ scenario: String) -> Bool {
        (only.isEmpty || only.contains(where: scenario.hasPrefix)) && !except.contains(where: scenario.hasPrefix)
    }

    /// Whether every scenario is selected. Only such a run can tell that a response or a violation never occurs.
    var isWhole: Bool { only.isEmpty && except.isEmpty }

    var taskTimeout: Duration { max(timeout, minimumTaskWait) }

    func expects(quirk: String) -> Bool { quirks[quirk] ?? (profile == .server) }
}
