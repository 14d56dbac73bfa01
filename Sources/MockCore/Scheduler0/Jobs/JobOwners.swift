/// Whether the projects and executors a batch names exist and belong to the account.
///
/// Read in source: server-behaviour 4.4, row 6: projects first, then executors, then ownership job by job; the list in the
/// message has all distinct ids of the request.
struct JobOwners {
    let request: Request

    init(_ request: Request) { self.request = request }

    func check(_ bodies: [JobBody]) throws {
        let projects = distinct(bodies.map { $0.projectID ?? 0 })
        let executors = distinct(bodies.compactMap(\.executorID))
        let projectOwners = try owners("projects", projects, else: .jobProjectsUnknown(projects))
        let executorOwners = try owners("executors", executors, else: .jobExecutorsUnknown(executors))
        let account = try request.accountID
        for body in bodies {
            guard projectOwners[body.projectID ?? 0] == account else { throw Problem.jobProjectForeign }
            if let executor = body.executorID, executorOwners[executor] != account { throw Problem.jobExecutorForeign }
        }
    }

    /// Observed: observed 9 (F4).
    func check(updatedExecutor id: Int64) throws {
        let executor = try StoredExecutor.find(id, account: request.accountID, in: request.db, evenDeleted: true)
        let accepts = "the real server accepts the deleted executor \(id)"
        guard let executor,
            executor.deletedBy == nil
                || request.api.meets(.deletedOwnersAccepted, at: "/executorId", accepts)
        else { throw Problem.jobUpdateExecutorForeign }
    }

    /// Maps each ID to its account. A deleted row counts as missing, except under `deleted-owners-accepted`.
    private func owners(_ table: String, _ ids: [Int64], else problem: Problem) throws -> [Int64: Int64] {
        var owners: [Int64: Int64] = [:]
        var deleted: [Int64] = []
        for id in ids {
            let row = try request.db.first(
                "SELECT account_id, date_deleted IS NOT NULL FROM \(table) WHERE id = ?", [id]
            ) {
                (account: $0[0] as Int64, isDeleted: $0[1] as Bool)
            }
            guard let row else { throw problem }
            owners[id] = row.account
            if row.isDeleted { deleted.append(id) }
        }
        var accepts: String { "the real server accepts \(table) that were deleted: \(deleted)" }
        guard deleted.isEmpty || request.api.meets(.deletedOwnersAccepted, accepts) else {
            throw problem
        }
        return owners
    }

    private func distinct(_ ids: [Int64]) -> [Int64] {
        var seen: Set<Int64> = []
        return ids.filter { seen.insert($0).inserted }
    }
}
