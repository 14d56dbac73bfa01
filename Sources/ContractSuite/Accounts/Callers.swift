import Scheduler0API
import Scheduler0Client

/// An account, and a credential of it that may read, write and execute.
struct Caller: Sendable {
    let account: Int64
    var client: Scheduler0
    let key: String
    let secret: String
    /// This is 0 if the user supplied the credential.
    let credentialID: Int64

    /// Creates a caller with a new credential, which the clean-up deletes. After a killed run it lasts for a day.
    static func made(
        by admin: Scheduler0, in account: Int64, _ scopes: [Scope], _ recorder: Recorder
    ) async throws -> Caller {
        let made = try await admin.createCredential(
            CredentialCreate(createdBy: recorder.author, scopes: scopes, expiresInSeconds: 86_400), account: account)
        guard let secret = made.secret else {
            throw Mismatch(expected: "the secret of a new credential", found: "none")
        }
        recorder.keepSecret(secret, "the secret of a credential, shown again")
        return Caller(
            account: account, client: admin.authenticated(by: .key(made.apiKey, secret: secret), account: account),
            key: made.apiKey, secret: secret, credentialID: made.id)
    }
}

/// The identities that send requests in a run. `home` is in the account in which most checks work.
struct Callers: Sendable {
    var home: Caller
    /// A caller in a second account of the suite's own, or nil if the suite cannot create accounts.
    let other: Caller?
    /// A client with admin rights, or nil if the user has none.
    var admin: Scheduler0?
    /// The operator's login; nil without one.
    let login: (username: String, password: String)?
    /// Credentials of the home account with one scope each.
    let scoped: [Scope: Caller]
    /// Accounts for scenarios that need one of their own; nil when the suite has to stay in the one given.
    let accounts: SuiteAccounts?

    /// The scopes that the key of the home account does not have.
    var lacking: Set<Scope> = []

    /// Whether the home account is the suite's own, and holds nothing else.
    var ownsHome: Bool { accounts != nil }

}

/// The reasons that a report gives for a skipped check.
enum SkipReason {
    static let noAdmin = "needs the operator's login or a key with scope admin"
    static let noLogin = "needs the operator's login"
    static let noOwnAccount =
        "needs an account of the suite's own: --test-cluster, the operator's login, and no --account-id"
    static let missingRoute = "needs a route that the server does not have"
    static let systemProject =
        "would leave a project in the System account, where none can be deleted: give another --account-id"
    static let systemRows =
        "the System account cannot archive a credential or delete a project: give another --account-id"
    static let spendsExecutions = "uses executions of your account: allow that with --run-jobs"
    static let unreadableQuota =
        "could exhaust your execution quota, which this login cannot read: use one with admin rights, or --test-cluster"
    static let refusesLoopback = "needs a webhook URL on loopback, which the server refuses"
    static let changesUsersAccount = "could change the log or the AI settings of your account"
    static let limitedToAccount = "changes the cluster, and --account-id limits the run to one account"
    static let endsNode = "would end the node before the clean-up if it were accepted: runs only against this mock"
    static let stalledTask = "needs an async task, and an earlier one has not ended"
    static let stalledLog = "needs the execution log, which an earlier check has waited for in vain"
    static let creationDiffers = "the creation of such a row does not follow this rule either"
    static let notRefused = "needs a request to be refused, which another check demands"
    static let notAccepted = "needs a request to be accepted, which another check demands"
    static let unreadableAccount = "needs to read the account before and after the request"
    static let cached = "needs to see a change, and a cache serves the reads"
    static let deprecatedPath = "the server does not have this deprecated path, which is optional"
    static let noCredit = "the account's AI credit is exhausted"
    static let noAIQuota = "the account's monthly AI quota is exhausted"
    static let leavesAccount = "would leave another account behind: runs only the first time"

    static let unknownWrite =
        "sends a write that the suite does not know: needs --may-harm, the operator's login and no --account-id"

    static let jobsLeftOut = "needs a job, which --no-jobs leaves out"

    static let incurableLead =
        "it would put the job queue ahead of its tasks, and inactive jobs do not undo that on this server"

    static func needsTestCluster(_ cost: Reach.Cost) -> String {
        let harm =
            switch cost {
            case .account: "could leave an account behind"
            case .model: "uses your monthly AI quota"
            case .job: "creating jobs can crash a node that has been restarted"
            }
        return "\(harm): pass --test-cluster if the cluster is for testing and nobody needs it meanwhile"
    }

    static func needsMayHarm(_ harm: String) -> String {
        "\(harm): needs --may-harm, which is only for a cluster that can be thrown away"
    }

    static func noScope(_ scope: Scope) -> String { "needs a key with scope \(scope)" }
}
