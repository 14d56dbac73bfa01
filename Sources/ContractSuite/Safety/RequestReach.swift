import HTTPSyntax
import OpenAPIContract
import Scheduler0Client
import Synchronization
import WireJSON

/// Finds the ``Reach`` of a request, by what it would do if the server forgot one reason to reject it.
struct RequestReach {
    private let request: TransportRequest
    private let recorder: Recorder
    private let reader: RowReader
    private let path: String
    /// The body's first JSON value. The real server ignores the text after it.
    private let body: JSON?

    init(_ request: TransportRequest, _ recorder: Recorder, timeout: Duration) {
        self.request = request
        self.recorder = recorder
        reader = RowReader(recorder: recorder, account: request.headers["X-Account-ID"], timeout: timeout)
        path = recorder.target.apiPath(of: request.url) ?? ""
        do { body = try JSON.parse(request.body) } catch {
            body = try? JSON.parse(Array(request.body.prefix(max(error.offset - 1, 0))))
        }
    }

    func find() async -> Reach {
        if request.isRead { return query("limit")?.hasPrefix("-") == true ? .handler : .ownRows }
        guard let operation = recorder.operations.operation(request.method, path) else { return ofUndocumentedWrite }
        if let cost = cost(of: operation), !recorder.permissions.allow(.testCluster(cost)) { return .testCluster(cost) }
        if operation.isCustom, let reach = ofCustomWrite { return reach }
        if path.hasPrefix("/cluster/") { return await ofClusterWrite() }
        if path.hasSuffix("/rotate-secret") { return .cluster }
        if await activatesFinishedJob() || body?.arrayValue?.contains(where: isFatalReport) == true {
            return .beyondRepair
        }
        if recorder.permissions.staysInAccount, leavesAccount { return .cluster }
        if !isInSuitesAccount, let reach = await inUsersAccount() { return reach }
        return body?.isNull == true ? .handler : .ownRows
    }

    private func cost(of operation: SuiteOperation) -> Reach.Cost? {
        switch operation.id {
        // Even a request without a login or a job counts, so that no fault of the server lets one through.
        case "createJobs", "scheduleFromPrompt": return .job
        case "classifyPrompt", "classifyPromptIntent": return body?["prompt"] != nil ? .model : nil
        case "analyzeSuggestions", "analyzeConversation": return body?["messages"]?[0] != nil ? .model : nil
        case "createAccount":
            let login = recorder.target.authentication?.headers ?? []
            return body?["name"] != nil || login.allSatisfy(request.headers.contains) ? .account : nil
        default: return nil
        }
    }

    /// A faulty handler may ignore the unused ID, so only the account limits what a custom write can change. This is
    /// nil for one that has the unused ID and names an account which is not the user's.
    private var ofCustomWrite: Reach? {
        let hasUsersKey = recorder.target.key.map { $0.key == request.headers["X-API-Key"] } == true
        guard recorder.permissions.hasOwnAccount, !hasUsersKey else { return .unknownInUsersAccount }
        guard reader.account != nil else { return .unknown }
        guard isInSuitesAccount || account == RowID.unknown else { return .unknownInUsersAccount }
        return RowID.isUnderUnknownRow(path) ? nil : .unknown
    }

    /// A write that neither document has is a call of the mock's control API, or a wrong method that expects a 405.
    private var ofUndocumentedWrite: Reach {
        if path.isEmpty { return recorder.permissions.isMock ? .ownRows : .unknown }
        let hasLogin = request.headers["X-API-Key"] != nil || request.headers["Authorization"] != nil
        return request.body.isEmpty && (!hasLogin || isInSuitesAccount) ? .ownRows : .unknown
    }

    private var memory: RowGuard.Memory { recorder.state.withLock { $0.guarded } }

    private var account: Int64? { reader.account.flatMap { Int64($0) } }

    private var isInSuitesAccount: Bool {
        RowGuard(recorder: recorder, timeout: reader.timeout).isSuitesAccount(reader.account)
    }

    private var leavesAccount: Bool {
        if path == "/accounts" { return body?["name"] != nil }
        return ![nil, RowID.unknown, recorder.target.account].contains(account)
    }

    private func query(_ name: String) -> String? { URLParts(request.url).queryItems.first { $0.name == name }?.value }

    // MARK: - The user's account

    private func inUsersAccount() async -> Reach? {
        let rows = body?.arrayValue ?? []
        switch path {
        case "/executions/cleanup-old-logs":
            return body == SuiteOperation.invalidCleanUp ? nil : .usersAccount
        case "/ai/settings", "/account/ai-settings": return await changesAISettings() ? .usersAccount : nil
        case "/ai/prompt", "/prompt", "/ai/schedule": return body?["prompt"] != nil ? .usersCredit : nil
        case "/jobs": return rows.contains(where: runsSoon) ? .usersExecutions : nil
        case _ where path.hasSuffix("/executions"):
            // A row in state 0 is not counted against the quota, nor is one without `uniqueId`.
            return rows.contains { $0["state"] != 0 && $0["uniqueId"] != nil } ? .usersExecutions : nil
        default: return nil
        }
    }

    /// Every update clears the models and the region unless it repeats them. A lenient server may take a broken body
    /// for an empty update.
    private func changesAISettings() async -> Bool {
        if body?["active_models"] == SuiteOperation.invalidModels { return false }
        if body?.objectValue != nil || body?.isNull == true { return true }
        guard let stored = await reader.get(path), [200, 404].contains(stored.status) else { return true }
        return stored.data["active_models"]?[0] != nil || stored.data["bedrock_region"]?.stringValue?.isEmpty == false
    }

    private func runsSoon(_ job: JSON) -> Bool {
        guard job["status"] != "inactive", !Self.startsInDecades(job), let id = job["executorId"]?.intValue else {
            return false
        }
        // The server itself never runs the jobs of a local executor.
        return memory.fields(of: RowID(collection: "executors", id: id))?["type"] == "webhook_url"
    }

    private static func startsInDecades(_ job: JSON) -> Bool { job["startDate"]?.stringValue?.hasPrefix("209") == true }

    // MARK: - The server

    /// A finished one-time job that is active again crashes the real server at every start. Feature 3 activates all
    /// jobs of its account. Both were seen on the 2026 server.
    private func activatesFinishedJob() async -> Bool {
        func isOneTime(_ job: JSON) -> Bool { job["spec"]?.stringValue?.isEmpty != false }
        guard request.method == "PUT", let row = RowID.named(by: request).first, row.id != RowID.unknown else {
            return false
        }
        if path.hasSuffix("/features/all") || body?["featureId"] == 3 {
            let jobs = await RowReader(recorder: recorder, account: String(row.id), timeout: reader.timeout).list(
                "jobs")
            return jobs?.contains(where: isOneTime) ?? true
        }
        guard row.collection == "jobs", body?["status"] == "active", let job = memory.fields(of: row) else {
            return false
        }
        return isOneTime(job) && !Self.startsInDecades(job)
    }

    /// With this row of a worker, the real server crashes at every start. Observed: observed 8 (C1).
    private func isFatalReport(_ row: JSON) -> Bool {
        guard row["state"] == 1 || row["state"] == 2, (row["executionVersion"]?.intValue ?? 0) > 0,
            let job = row["jobId"]?.intValue.flatMap({ memory.fields(of: RowID(collection: "jobs", id: $0)) })
        else { return false }
        let hasNext = row["nextExecutionTime"]?.instant != nil
        if row["state"] == 2, (job["retryMax"]?.intValue ?? 0) > 0 { return !hasNext }
        return hasNext && job["spec"]?.stringValue?.isEmpty != false
    }

    private func ofClusterWrite() async -> Reach {
        switch path.trimmingPrefix("/cluster/") {
        case "reset-raft", "remove-self": return .node
        case "force-rebuild": return query("seedNodeId") == String(RowID.unknown) ? .cluster : .node
        case "restore":
            // The real server drops its tables before it finds out that a file is no database.
            guard let file = (body?["filePath"] ?? body?["backupPath"])?.stringValue else { return .cluster }
            return file.contains(recorder.runMark) || memory.isBackup(file) ? .cluster : .beyondRepair
        // A voter that does not exist costs the cluster its quorum.
        case "promote-node": return await namedNode().map(Self.isSuites) == true ? .beyondRepair : .cluster
        case "add-node", "demote-node", "remove-node":
            return await namedNode().map(Self.isSuites) == false ? .beyondRepair : .cluster
        default: return .cluster
        }
    }

    private func namedNode() async -> JSON? {
        guard let id = query("nodeId").flatMap({ Int64($0) }), id != RowID.unknown else { return nil }
        return await reader.get("/cluster/list-nodes")?.data.arrayValue?.first { $0["nodeId"] == .int(id) }
    }

    private static func isSuites(_ node: JSON) -> Bool { node["nodeAddress"] == .string(TestContext.deadAddress) }
}

extension TransportRequest {
    var isRead: Bool { SuiteOperation.readMethods.contains(method) }
}
