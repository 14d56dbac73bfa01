import Scheduler0API
import Scheduler0Client

extension TestContext {
    /// A credential that may read, write and execute in `account`, for as long as the scenario lasts.
    func caller(in account: Int64, by admin: Scheduler0) async throws -> Caller {
        try await .made(by: admin, in: account, [.read, .write, .execute], recorder)
    }

    /// Returns a caller in one of the suite's own accounts, without the rows of earlier runs. It returns nil
    /// if the suite cannot create accounts, or if this set-up fails.
    func emptyAccount(
        for purpose: SuiteAccounts.Purpose, tokens: Int64 = 0
    ) async throws(Stop) -> Caller? {
        guard let admin = callers.admin, let accounts = callers.accounts else { return nil }
        return try await check("the suite's account \"\(purpose)\" can be prepared", "createAccount") {
            let id = try await accounts.account(for: purpose, tokens: tokens)
            let caller = try await caller(in: id, by: admin)
            try await Self.empty(id, admin)
            cleanup.add("projects and executors in account \(id)") { try await Self.empty(id, admin) }
            return caller
        }
    }

    /// Deletes the projects, with their jobs, and the executors that a run of the suite has created.
    private static func empty(_ account: Int64, _ admin: Scheduler0) async throws {

        for project in try await admin.listProjects(.init(limit: 100), account: account).items
        where project.accountID == account && RowGuard.isOfAnyRun(author: project.createdBy, name: project.name) {
            try await admin.deleteProject(project.id, deletedBy: "contract suite", account: account)
        }
        for executor in try await admin.listExecutors(.init(limit: 100), account: account).items
        where executor.accountID == account && RowGuard.isOfAnyRun(author: executor.createdBy, name: executor.name) {
            try await admin.deleteExecutor(executor.id, deletedBy: "contract suite", account: account)
        }
    }

    /// A new project in the home account.
    func project(_ description: String) async throws -> Project {
        try await client.createProject(ProjectCreate(name: unique(), description: description, createdBy: author))
    }

    /// A local executor that nothing is ever run on.
    func localExecutor(of client: Scheduler0) async throws -> Int64 {
        try await client.registerLocalExecutor(
            LocalExecutorCreate(name: unique(), command: "true", createdBy: author)
        ).id
    }
}
