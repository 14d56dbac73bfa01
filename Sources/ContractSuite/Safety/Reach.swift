/// What a request would affect if the server accepted it.
enum Reach: CaseIterable, Sendable {
    /// Nothing, or only the suite's own rows and accounts.
    case ownRows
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

/// How far a run may reach. `docs/real-clusters.md` has the same table.
struct Permissions: Sendable {
    /// Whether the server is proven to be this mock.
    var isMock = false
    var runsJobs = false
    var mayHarm = false
    var staysInAccount = false
    var hasOwnAccount = false
    var hasCleanedUp = false

    /// Why the run may not reach so far, or nil if it may.
    func objection(to reach: Reach) -> String? {
        // The mock has no custom write, so something else would serve it.
        if isMock, !reach.isUnknown { return nil }
        switch reach {
        case .ownRows: return nil
        case .usersExecutions: return runsJobs || mayHarm ? nil : SkipReason.spendsExecutions
        case .usersCredit: return mayHarm ? nil : SkipReason.needsMayHarm("can spend AI credits")
        case .usersAccount: return SkipReason.changesUsersAccount
        case .handler: return mayHarm ? nil : SkipReason.needsMayHarm("can crash a request handler")
        case .cluster where staysInAccount: return SkipReason.limitedToAccount
        case .cluster: return mayHarm ? nil : SkipReason.needsMayHarm("destructive")
        case .unknown: return mayHarm && hasOwnAccount ? nil : SkipReason.unknownWrite
        case .unknownInUsersAccount: return SkipReason.unknownWrite
        case .node: return objection(to: .cluster) ?? (hasCleanedUp ? nil : SkipReason.endsNode)
        case .beyondRepair: return "could damage the server beyond repair: runs only against this mock"
        }
    }

    func allow(_ reach: Reach) -> Bool { objection(to: reach) == nil }
}
