import Scheduler0Client
import WireJSON

/// Writes that look right in their response, and faults that lie beside a quirk of the real server.
enum WriteMutations {
    static let all: [Mutation] = lostFields + resets + inconsistent + besideQuirks + edges

    private static let lostFields: [Mutation] =
        ["timezone", "timezoneOffset", "executorId", "data", "startDate", "endDate", "retryMax", "status"].map {
            lost($0, "updateJob", "jobs")
        }
        + [
            "name", "description", "tags", "cloudProvider", "region", "cloudResourceUrl", "webhookUrl", "webhookMethod",
            "command", "workingDir", "payloadAggregation",
        ].map { lost($0, "updateExecutor", "executors").that(.fails("updateExecutor stores \($0)")) }
        + ["bedrock_region", "openrouter_api_key"].map { lost($0, "updateAISettings", "ai-settings") }
        + [
            lost("archived", "updateCredential", "credentials"),
            lost("spec", "updateJob", "jobs").that(.isQuirk("spec-immutable")),
        ]

    static func lost(_ field: String, _ operation: String, _ scenario: String) -> Mutation {
        Mutation("\(operation) loses \(field)", sees: scenario, of: [operation], .sent { $0[field] = nil })
    }

    private static let resets: [Mutation] =
        (["timezone": "UTC", "status": "active", "retryMax": 1, "endDate": "2100-01-01T00:00:00Z"] as JSONObject).map {
            field, value in
            Mutation(
                "an update resets \(field)", sees: "jobs", of: ["updateJob"], .sent { $0[field] = $0[field] ?? value })
        }

    private static let inconsistent: [Mutation] = ["Project", "Credential", "Executor", "Job"].flatMap { kind in
        laggingLists(kind)
            + [
                authorCleared(kind).that(kind == "Project" ? .isQuirk("projects-lose-authors") : .fails()),
                otherRow(kind, hasOwnID: false),
                otherRow(kind, hasOwnID: true).that(
                    kind == "Executor" ? .isQuirk("executor-update-answers-first") : .fails()),
            ]
    }

    private static func laggingLists(_ kind: String) -> [Mutation] {
        let create = kind == "Job" ? "createJobs" : "create\(kind)"
        let writes = [("POST", create), ("PUT", "update\(kind)"), ("DELETE", "delete\(kind)")]
        let operations = Set(writes.map(\.1) + ["list\(kind)s"])
        return writes.map { method, write in
            Mutation(
                "list\(kind)s lags behind \(write)", sees: "consistency", of: operations,
                .after { earlier, request, response in
                    let lastWrite = earlier.last { $0.request.method != "GET" }
                    guard request.method == "GET", lastWrite?.request.method == method else { return }
                    let lastRead = earlier.last { $0.request.method == "GET" && $0.request.url == request.url }
                    response = lastRead?.response ?? response
                })
        }
    }

    private static func authorCleared(_ kind: String) -> Mutation {
        Mutation(
            "update\(kind) clears createdBy", sees: "consistency", of: ["update\(kind)", "get\(kind)"],
            .after { earlier, request, response in
                let requests = earlier.map(\.request) + [request]
                guard requests.contains(where: { $0.method == "PUT" && $0.url == request.url }),
                    var json = try? JSON.parse(response.body)
                else { return }
                json.set("/data/createdBy", "")
                response.body = json.serialized()
            })
    }

    private static func otherRow(_ kind: String, hasOwnID: Bool) -> Mutation {
        Mutation(
            "update\(kind) returns the previous row\(hasOwnID ? " under its own ID" : "")", sees: "consistency",
            of: ["update\(kind)"],
            .relay { request, send in
                var response = try await send(request)
                guard response.status == 200 else { return response }
                var read = neighbour(of: request, -1)
                (read.method, read.body) = ("GET", [])
                var other = try JSON.parse(await send(read).body)
                if hasOwnID { other.set("/data/id", try JSON.parse(response.body)["data"]?["id"]) }
                response.body = other.serialized()
                return response
            })
    }

    private static let besideQuirks: [Mutation] = [
        Mutation(
            "an update changes the previous executor too", sees: "consistency", of: ["updateExecutor"],
            .also(200) { neighbour(of: $0, -1) }),
        Mutation(
            "a deletion takes the next job too", sees: "jobs", of: ["deleteJob"], .also(204) { neighbour(of: $0, 1) }
        ).that(.fails("deleting one job leaves the others")),
        Mutation(
            "a pull has the jobs of the next executor too", sees: "local-executors", of: ["pullLocalExecutorJobs"],
            .relay { request, send in
                var response = try await send(request)
                var json = try JSON.parse(response.body)
                let others = try JSON.parse(await send(neighbour(of: request, 1)).body)["data"]?.arrayValue ?? []
                json.edit("/data") { jobs in jobs.arrayValue.map { .array($0 + others) } ?? jobs }
                response.body = json.serialized()
                return response
            }),
        Mutation("an Allow header without GET", sees: "routing", .header("Allow", "POST", status: 405)),
        Mutation(
            "weekday 7 is taken for Sunday", sees: "job-rules", of: ["createJobs"],
            .sent {
                $0["spec"] = $0["spec"]?.stringValue.map { .string($0.replacing("* 7", with: "* 0")) } ?? $0["spec"]
            }),
        Mutation(
            "an admin key cannot read its own account", sees: "scopes", of: ["getAccountTokens"],
            .response { call, response in
                guard call.request.headers.contains(where: { $0.name == "X-API-Key" }) else { return }
                response.status = 403
                response.body = Array(#"{"data":"credential missing required scope: admin","success":false}"#.utf8)
            }),
    ]

    private static let edges: [Mutation] = [
        Mutation(
            "the size of data is counted in characters", sees: "job-rules", of: ["createJobs"],
            .sent { job in
                if let data = job["data"]?.stringValue { job["data"] = .string(data.replacing("é", with: "e")) }
            }),
        Mutation("an offset is rounded down to a page", sees: "paging", url("limit=5&offset=3&", "limit=5&offset=0&")),
        Mutation("the log's dates lose their offset", sees: "executions", url("%2B09", "%2B00")),
        Mutation(
            "removing a feature removes all", sees: "features", of: ["removeFeatureFromAccount"],
            .also(204) { TransportRequest(method: "DELETE", url: $0.url + "s/all", headers: $0.headers) }),
        Mutation(
            "a repeated report is logged once", sees: "local-executors", of: ["listExecutions"],
            .json(200) { json in
                var seen: Set<[JSON?]> = []
                json.edit("/data/executions") {
                    .array(($0.arrayValue ?? []).filter { seen.insert([$0["uniqueId"], $0["state"]]).inserted })
                }
            }),
    ]

    static func url(_ old: String, _ new: String) -> Mutation.Kind {
        .request { request in
            guard request.url.contains(old) else { return false }
            request.url.replace(old, with: new)
            return true
        }
    }

    /// The same request for the row whose ID is `distance` higher.
    private static func neighbour(of request: TransportRequest, _ distance: Int) -> TransportRequest {
        var request = request
        let segments = request.url.split(separator: "/", omittingEmptySubsequences: false)
        request.url = segments.map { segment in Int(segment).map { "\($0 + distance)" } ?? String(segment) }.joined(
            separator: "/")
        return request
    }
}
