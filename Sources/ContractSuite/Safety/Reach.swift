/// What a request would affect if the server accepted it.
enum Reach: Equatable, Sendable {
    /// What only a cluster for testing can afford.
    enum Cost: Sendable {
        /// An account, which cannot be deleted.
        case account
        /// A text for a model or the classifier, which uses a monthly quota.
        case model
        /// A job, whose creation can end a node that has been restarted.
        case job
    }

    /// Nothing, or only the suite's own rows and accounts.
    case ownRows
    /// What `--test-cluster` allows.
    case testCluster(Cost)
    /// The execution quota of the user's account.
    case usersExecutions
    /// The AI credit of the user's account.
    case usersCredit
    /// The execution log or the AI settings of the user's account.
    case usersAccount
    /// A request handler, which the request can crash.
    case handler
    /// The cluster's nodes, backups and secrets, and accounts other than that of `--account-id`.
    case cluster
    /// Anything at all, because the built-in document does not have the write.
    case unknown
    /// The same, with the key or the ID of an account that is not the suite's.
    case unknownInUsersAccount
    /// The life of the node that responds.
    case node
    /// The server's ability to start again, or a node or a file that the suite has not made.
    case beyondRepair

    var isUnknown: Bool { self == .unknown || self == .unknownInUsersAccount }
}

/// How far a run may reach. `docs/reference/conformance.md` has the same table.
struct Permissions: Sendable {
    /// Whether the server is proven to be this mock. ``Session/admit(_:)`` decides that before the first write.
    var isMock = false
    private let isTestCluster: Bool
    let runsJobs: Bool
    let mayHarm: Bool
    let leavesJobsOut: Bool
    private let hasAccountOption: Bool
    /// Whether the user has said that a restart does not endanger the server.
    private let survivesNewJobs: Bool
    /// Why the run might exhaust the execution quota of the user's account, or nil if it has read that it cannot.
    var quotaRisk: String? = SkipReason.unreadableQuota
    var hasOwnAccount = false
    var hasCleanedUp = false

    init(_ options: SuiteOptions, _ target: SuiteTarget) {
        isTestCluster = options.isTestCluster || options.mayHarm
        runsJobs = options.runsJobs || options.mayHarm
        mayHarm = options.mayHarm
        leavesJobsOut = options.leavesJobsOut
        hasAccountOption = target.staysInAccount
        survivesNewJobs = !options.guardsRestartedNode
    }

    /// Whether the cluster is for testing, so that nobody needs it meanwhile.
    var isForTesting: Bool { isTestCluster || isMock }

    /// Whether the run must stay in the account that the user has named.
    var staysInAccount: Bool { hasAccountOption || !isForTesting }

    /// Why the run may not reach so far, or nil if it may.
    func objection(to reach: Reach) -> String? {
        if leavesJobsOut, reach == .testCluster(.job) || reach == .usersExecutions { return SkipReason.jobsLeftOut }
        // The mock has no custom write, so something else would serve it.
        if isMock, !reach.isUnknown { return nil }
        switch reach {
        case .ownRows: return nil
        case .testCluster(.job) where survivesNewJobs: return nil
        case .testCluster(let cost): return isTestCluster ? nil : SkipReason.needsTestCluster(cost)
        case .usersExecutions where !runsJobs: return SkipReason.spendsExecutions
        case .usersExecutions: return isTestCluster ? nil : quotaRisk
        case .usersCredit: return mayHarm ? nil : SkipReason.needsMayHarm("can spend AI credits")
        case .usersAccount: return SkipReason.changesUsersAccount
        case .handler: return mayHarm ? nil : SkipReason.needsMayHarm("can crash a request handler")
        case .cluster where hasAccountOption: return SkipReason.limitedToAccount
        case .cluster: return mayHarm ? nil : SkipReason.needsMayHarm("destructive")
        case .unknown: return mayHarm && hasOwnAccount ? nil : SkipReason.unknownWrite
        case .unknownInUsersAccount: return SkipReason.unknownWrite
        case .node: return objection(to: .cluster) ?? (hasCleanedUp ? nil : SkipReason.endsNode)
        case .beyondRepair: return "could damage the server beyond repair: runs only against this mock"
        }
    }

    func allow(_ reach: Reach) -> Bool { objection(to: reach) == nil }
}
