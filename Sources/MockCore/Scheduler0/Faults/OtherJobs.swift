import CivilTime
import OpenAPIContract
import Scheduler0API
package import WireJSON

/// The fault `other-jobs`, which adds other people's jobs to the API's responses.
struct OtherJobsFault: RequestFaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation]

    let count: Int64
    /// Whether to wait until the account has a job whose data the others can imitate.
    let needsModel: Bool

    func canMeet(_ route: Route) -> Bool {
        ["listJobs", "listExecutions", "getJob", "updateJob", "deleteJob"].contains(route.operation.id)
    }
}

/// Other people's jobs, with one execution each. They exist only in the API's responses, so they never run.
struct OtherJobs {
    enum List: String, CaseIterable { case jobs, executions }

    /// What the fault remembers of one account between requests.
    struct State {
        /// One of the account's own rows for each list.
        /// The invented rows resemble it, so that a client can parse their data.
        var models: [List: JSON] = [:]
        var deleted: Set<Int64> = []
    }

    fileprivate static let author: JSON = "someone-else"
    fileprivate static let firstID: Int64 = 9_000_001
    /// The key of a state that names no account.
    fileprivate static let anyAccount: Int64 = 0

    /// How many of the account's latest jobs are searched for secrets.
    private static let jobsSearched: Int64 = 1_000

    let request: Request

    private var account: Int64 { request.account?.id ?? Self.anyAccount }

    private var state: State {
        get {
            request.api.quirkState.otherJobs[account] ?? request.api.quirkState.otherJobs[Self.anyAccount] ?? State()
        }
        nonmutating set { request.api.quirkState.otherJobs[account] = newValue }
    }

    /// One page of a list. Under the fault, the other rows come before the account's own, whatever the order.
    ///
    /// - Parameter ownRows: Reads a page of the account's rows from an offset.
    func page(
        of list: List, offset: Int64, limit: Int64, total: Int64, ownRows: (Int64) throws -> [JSON]
    ) throws -> (rows: [JSON], total: Int64) {
        let hasModel = total > 0 || state.models.keys.contains(list)
        let fault = triggerFault {
            list == .jobs ? hasModel || !$0.needsModel : hasModel && request.call.query("jobId") == nil
        }
        guard let fault else { return (try ownRows(offset), total) }
        if !state.models.keys.contains(list) { state.models[list] = try ownRows(0).first.map(model) }
        let ids = ids(of: fault)
        let others = try ids.dropFirst(Int(offset)).prefix(Int(limit)).map {
            list == .jobs ? try job($0) : execution($0)
        }
        let own = try ownRows(max(0, offset - Int64(ids.count)))
        return (Array((others + own).prefix(Int(limit))), total + Int64(ids.count))
    }

    /// Returns the invented job with this ID, or nil if the fault has none.
    func find(_ id: Int64) throws -> JSON? {
        let fault = triggerFault { ids(of: $0).contains(id) && (state.models.keys.contains(.jobs) || !$0.needsModel) }
        return try fault.map { _ in try job(id) }
    }

    /// Returns whether the ID was that of an invented job.
    func delete(_ id: Int64) throws -> Bool { try find(id).map { _ in state.deleted.insert(id).inserted } == true }

    /// Returns the row without the secrets in its data. The account's other jobs and its executors are searched too,
    /// because a value may be recognisable as a secret only from how they use it.
    private func model(from row: JSON) throws -> JSON {
        guard var row = row.objectValue, let data = row["data"]?.stringValue else { return row }
        let account = try request.accountID
        let db = request.db
        let jobs = try db.all(
            "SELECT data FROM jobs WHERE account_id = ? ORDER BY id DESC LIMIT ?", [account, Self.jobsSearched]
        ) { $0[0] as String }
        let executors = try db.all(
            "SELECT \(StoredExecutor.columns) FROM executors WHERE account_id = ?", [account], StoredExecutor.init)
        let secrets = executors.flatMap { [$0.webhookSecret, $0.cloudAPIKey, $0.cloudAPISecret] }.compactMap(\.self)
        let named = secrets.map { JSON.object(["secret": .string($0)]).text }
        let context = jobs + named + executors.flatMap { [$0.command, $0.webhookURL, $0.cloudResourceURL] }
        row["data"] = JSON.string(OtherJobData.withoutSecrets(data, context: context))
        return .object(row)
    }

    private func triggerFault(where applies: (OtherJobsFault) -> Bool) -> OtherJobsFault? {
        guard request.isSubjectToFaults else { return nil }
        var subject: FaultSubject { request.call.faultSubject(request.operation) }
        return request.api.engine.triggerFault(OtherJobsFault.self, subject, where: applies)?.effect
    }

    private func ids(of fault: OtherJobsFault) -> [Int64] {
        let deleted = state.deleted
        return (Self.firstID..<Self.firstID + fault.count).filter { !deleted.contains($0) }
    }

    private func job(_ id: Int64) throws -> JSON {
        var job = try (state.models[.jobs] ?? plainJob()).objectValue ?? [:]
        job["id"] = JSON.int(id)
        job["createdBy"] = Self.author
        if let project = request.call.query("projectId").flatMap({ Int64($0) }), project != 0 {
            job["projectId"] = JSON.int(project)
        }
        if let data = job["data"]?.stringValue {
            job["data"] = JSON.string(OtherJobData(id: id).resembling(data: data))
        }
        return .object(job)
    }

    private func plainJob() throws -> JSON {
        let values = JobValues(
            projectID: Self.firstID, spec: "0 0 3 * * *", data: "other", timezone: "UTC", timezoneOffset: 0,
            retryMax: 0, status: .active, createdBy: "")
        let job = StoredJob(
            id: Self.firstID, accountID: try request.accountID, values: values, dateCreated: request.now)
        return job.json(request.api.quirks)
    }

    private func execution(_ job: Int64) -> JSON {
        var execution = state.models[.executions]?.objectValue ?? [:]
        execution["id"] = JSON.int(job)
        execution["jobId"] = JSON.int(job)
        if execution["uniqueId"] != "" { execution["uniqueId"] = JSON.string("other-\(job)") }
        return .object(execution)
    }
}

extension JSON {
    /// Whether this is a job that `other-jobs` has invented.
    package var isOtherJob: Bool {
        self["createdBy"] == OtherJobs.author && self["id"]?.intValue ?? 0 >= OtherJobs.firstID
    }
}

/// Converts the accounts' states to and from the JSON of a recording's checkpoint. Up to version 0.2.0, a checkpoint
/// had one object instead of a list.
extension [Int64: OtherJobs.State] {
    init(json: JSON) {
        self = [:]
        for row in json.arrayValue ?? [json] {
            var state = OtherJobs.State(deleted: Set(row["deleted"]?.arrayValue?.compactMap(\.intValue) ?? []))
            for list in OtherJobs.List.allCases { state.models[list] = row[list.rawValue] }
            self[row["accountId"]?.intValue ?? OtherJobs.anyAccount] = state
        }
    }

    var json: JSON {
        let rows = sorted { $0.key < $1.key }.map { account, state -> JSON in
            var row: JSONObject = ["accountId": .int(account), "deleted": .array(state.deleted.sorted().map(JSON.int))]
            for list in OtherJobs.List.allCases {
                if let model = state.models[list] { row.append(list.rawValue, model) }
            }
            return .object(row)
        }
        return .array(rows)
    }
}
