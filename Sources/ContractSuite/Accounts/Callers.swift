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
    let admin: Scheduler0?
    /// The operator's login; nil without one.
    let login: (username: String, password: String)?
    /// Credentials of the home account with one scope each.
    let scoped: [Scope: Caller]
    /// Accounts for scenarios that need one of their own; nil when the suite has to stay in the one given.
    let accounts: SuiteAccounts?
    /// Whether destructive checks, which would harm a production cluster, may run.
    let mayHarm: Bool
    /// The scopes that the key of the home account does not have.
    var lacking: Set<Scope> = []

    /// Whether the home account is the suite's own, and holds nothing else.
    var ownsHome: Bool { accounts != nil }

    /// Whether the suite may use executions of the home account's quota.
    var maySpendExecutions: Bool { ownsHome || mayHarm }
}

/// The reasons that a report gives for a skipped check.
enum SkipReason {
    static let noAdmin = "needs the operator's login or a key with scope admin"
    static let noLogin = "needs the operator's login"
    static let noOwnAccount = "needs an account of the suite's own: the operator's login, and no --account-id"
    static let missingRoute = "needs a route that the server does not have"
    static let systemProject =
        "would leave a project in the System account, where none can be deleted: give another --account-id"
    static let harmful = "destructive: runs only against this mock or with --may-harm"
    static let crashesHandler = "can crash a request handler: runs only against this mock or with --may-harm"
    static let spendsExecutions = "uses executions of your account: runs only against this mock or with --may-harm"
    static let stalledTask = "needs an async task, and an earlier one has not ended"
    static let leavesAccount =
        "would leave an account behind: runs only the first time, against this mock or with --may-harm"

    static func noScope(_ scope: Scope) -> String { "needs a key with scope \(scope)" }
}
