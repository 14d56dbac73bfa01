import HTTPSyntax
import Scheduler0Client
import Synchronization
import WireJSON

/// Requests that change more than they name, and fields that have an effect which they must not have.
enum SideEffectMutations {
    static let all: [Mutation] = everyRequest + everyPart + prompts + unknownFields + fixedFields + samples

    private static let kinds = ["Project", "Executor", "Credential", "Job"]

    /// Changes the responses to GETs once a request with this method has had this status.
    static func after(
        _ method: String, _ status: Int, _ change: @escaping @Sendable (inout JSON, _ times: Int64) -> Void
    ) -> Mutation.Kind {
        // The key is the server's address, because both profiles use this row.
        let counts = Mutex<[String: Int64]>([:])
        return .response { call, response in
            let server = URLParts(call.request.url).origin
            if call.request.method == method, response.status == status {
                counts.withLock { $0[server, default: 0] += 1 }
            }
            guard call.request.method == "GET", let times = counts.withLock({ $0[server] }),
                var json = try? JSON.parse(response.body)
            else { return }
            change(&json, times)
            response.body = json.serialized()
        }
    }

    /// Adds a token to the request's account.
    private static func topUp(after status: Int) -> Mutation.Kind {
        .also(status) { request in
            let account = request.headers["X-Account-ID"] ?? ""
            return TransportRequest(
                method: "PUT", url: "\(URLParts(request.url).origin)/api/v1/accounts/\(account)/tokens/add",
                headers: Authentication.operator(username: "username", password: "password").headers,
                body: Array(#"{"amount":1}"#.utf8))
        }
    }

    private static let everyRequest: [Mutation] = {
        var rows = [
            ("listJobs", 200, "reading the lists, the log, the counters and a task changes nothing"),
            ("updateAISettings", 422, "a refused updateAISettings changes nothing"),
            ("archiveCredential", 204, "archiveCredential changes only its row"),
            ("deleteProject", 204, "deleteProject changes only its row and its jobs"),
        ]
        rows += (kinds.map { "get\($0)" } + ["pullLocalExecutorJobs", "testInvokeExecutor"]).map {
            ($0, 200, "\($0) changes nothing")
        }
        for kind in kinds {
            for operation in [kind == "Job" ? "createJobs" : "create\(kind)", "update\(kind)", "delete\(kind)"] {
                rows.append((operation, 400, "a refused \(operation) changes nothing"))
                rows.append((operation, 403, "\(operation) without its scope changes nothing"))
            }
            rows.append(("update\(kind)", 200, "update\(kind) changes only its row"))
            if kind != "Project" { rows.append(("delete\(kind)", 204, "delete\(kind) changes only its row")) }
        }
        return rows.map { operation, status, title in
            Mutation(
                "a \(status) of \(operation) adds a token", sees: "side-effects", of: [operation], topUp(after: status)
            )
            .that(.fails(title))
        }
    }()

    private static let everyPart: [Mutation] =
        ([
            ("listProjects", "/data/projects/*/description", "lost"), ("listJobs", "/data/jobs/*/status", "inactive"),
            ("listExecutors", "/data/executors", []), ("listCredentials", "/data/credentials/*/scopes", ["read"]),
            ("listExecutions", "/data/executions", []), ("getExecutionTotals", "/data/success", 0),
            ("getExecutionCount", "/data/executionCount", 1_000), ("getAsyncTask", "/data/output", "[]"),
            ("getAISettings", "/data/bedrock_region", "eu-west-1"),
        ] as [(String, String, JSON)]).map { read, pointer, value in
            Mutation(
                "deleting a job changes \(read)", sees: "side-effects", of: ["deleteJob", read],
                after("DELETE", 204) { json, _ in json.set(pointer, value) }
            ).that(.fails("deleteJob changes only its row"))
        } + [
            Mutation(
                "an update clears its job's log", sees: "side-effects", of: ["updateJob", "listExecutions"],
                after("PUT", 200) { json, times in if times > 1 { json.set("/data/executions", []) } }
            ).that(.fails("updateJob changes only its row after a run")),
            Mutation(
                "planned runs are counted late", sees: "side-effects", of: ["getExecutionTotals"],
                after("GET", 200) { json, times in json.set("/data/scheduled", .int(times)) }
            ).that(.passes),
            Mutation(
                "an earlier prompt is counted late", sees: "schedule", of: ["scheduleFromPrompt", "getAIUsage"],
                after("POST", 400) { json, _ in json.edit("/data/prompt/used") { .int(($0.intValue ?? 0) + 1) } }
            ).that(.passes),
        ]

    private static let prompts: [Mutation] = [
        ("prompts", "createJobsFromPrompt", 422, "a question at /ai/prompt is refused, with the reason"),
        ("prompts", "createJobsFromPrompt", 400, "an unknown timezone at /ai/prompt is refused"),
        ("schedule", "scheduleFromPrompt", 422, "a schedule from a question is refused"),
    ].map { scenario, operation, status, title in
        Mutation(
            "a \(status) of \(operation) uses quota", sees: scenario, of: [operation, "getAIUsage"],
            after("POST", status) { json, times in json.edit("/data/prompt/used") { .int(($0.intValue ?? 0) + times) } }
        ).that(.fails("a refusal costs nothing (\(title))"))
    }

    private static let unknownFields: [Mutation] =
        (kinds.flatMap { ["update\($0)", "delete\($0)"] } + [
            "createExecutor", "createCredential", "createJobs", "registerLocalExecutor", "reportLocalExecutions",
            "testInvokeExecutor", "archiveCredential", "createAccount", "updateAccount", "addAccountTokens",
            "increaseExecutionCount", "addFeatureToAccount", "removeFeatureFromAccount", "updateAISettings",
            "createJobsFromPrompt", "classifyPrompt", "scheduleFromPrompt", "analyzeSuggestions", "suggestSendTimes",
        ]).map { operation in
            let refusal = Array(#"{"data":"json: unknown field \"colour\"","success":false}"#.utf8)
            let headers = [HeaderField("Content-Type", "application/json")]
            return Mutation(
                "\(operation) refuses an unknown field", sees: "unknown-fields", of: [operation],
                .swallow {
                    $0.body.firstRange(of: "colour".utf8).map { _ in .init(status: 400, headers: headers, body: refusal)
                    }
                }
            ).that(.fails("\(operation) ignores an unknown field"))
        }

    /// A row is read with the value that its last update had in this field.
    private static func storing(_ field: String) -> Mutation.Kind {
        let stored = Mutex<[String: JSON]>([:])
        return .response { call, response in
            if let sent = (try? JSON.parse(call.request.body))?[field] {
                stored.withLock { $0[call.request.url] = sent }
            }
            guard call.request.method == "GET", let value = stored.withLock({ $0[call.request.url] }),
                var json = try? JSON.parse(response.body)
            else { return }
            json.set("/data/\(field)", value)
            response.body = json.serialized()
        }
    }

    private static let fixedFields: [Mutation] =
        (["scopes", "expiresAt"].map { ("Credential", $0, "an update cannot change a credential's \($0)") }
        + kinds.map { ($0, "accountId", "update\($0) ignores an accountId in its body") }).map { kind, field, title in
            Mutation(
                "update\(kind) stores \(field)", sees: "unknown-fields", of: ["update\(kind)", "get\(kind)"],
                storing(field)
            )
            .that(.fails(title))
        }

    private static let samples: [Mutation] = [
        Mutation(
            "a job inherits the fields that it omits", sees: "batches", of: ["createJobs"],
            .request { request in
                guard var batch = try? JSON.parse(request.body), batch[1]?["retryMax"] == .none else { return false }
                batch.set("/1/retryMax", batch[0]?["retryMax"])
                request.body = batch.serialized()
                return true
            }
        ).that(.fails("a job does not inherit the fields that it omits from its batch")),
        Mutation(
            "a range excludes its end", sees: "runs", of: ["createJobs"],
            .sent { job in
                guard let spec = job["spec"]?.stringValue else { return }
                job["spec"] = .string(spec.replacing(/^(\d+)-\d+\s/) { "\($0.1) " })
            }
        ).that(.fails("a range in a spec includes its end")),
        Mutation(
            "an update runs a distant job", sees: "runs", of: ["updateJob"],
            .relay { request, send in
                let response = try await send(request)
                guard response.body.firstRange(of: "2099-".utf8) != nil else { return response }
                let url = request.url.replacing("/api/v1/", with: "/__admin/") + "/run"
                _ = try await send(TransportRequest(method: "POST", url: url, headers: []))
                return response
            }
        ).that(.fails("an update does not run a distant job")),
        Mutation("a 307 fails the run", sees: "webhooks", .webhookStatus(307, 500))
            .that(.fails("a webhook follows a 307 with its method and body, and succeeds")),
    ]
}
