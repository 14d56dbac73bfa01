import Scheduler0Client
import WireJSON

/// Ways in which one account's rows reach another.
enum IsolationMutations {
    static let all: [Mutation] =
        counts + writes + features + [
            Mutation(
                "the prompt log has another account's label", sees: "prompt-log", of: ["listPromptRequests"],
                .set(200, "/data/requests/*/account_id", 1)),
            Mutation(
                "another account's projects are listed as the caller's", sees: "isolation", of: ["listProjects"],
                withHomesResponse { json, home in
                    guard let account = json["data"]?["projects"]?[0]?["accountId"] else { return }
                    json.set("/data/projects", home["projects"])
                    json.set("/data/projects/*/accountId", account)
                }),
        ]

    private static let counts: [Mutation] = [
        ("listJobs", "total"), ("listCredentials", "total"), ("getExecutionTotals", "success"),
        ("getExecutionAnalytics", "points"),
        ("getAISettings", "bedrock_region"), ("listPromptRequests", "total"),
    ].map { operation, field in
        Mutation(
            "\(operation) has the \(field) of another account",
            sees: operation == "listPromptRequests" ? "prompt-log" : "isolation", of: [operation],
            withHomesResponse { json, home in json.set("/data/\(field)", home[field]) })
    }

    private static let writes: [Mutation] =
        [
            ("archiveCredential", "another account's credential cannot be archived"),
            ("testInvokeExecutor", "another account's executor cannot be invoked"),
            ("cleanupOldExecutionLogs", "another account's log cannot be cleaned up"),
        ].map { operation, title in
            Mutation(
                "\(operation) accepts another account's ID", sees: "isolation", of: [operation],
                .relay { request, send in try await send(atHome(request)) }
            ).that(.fails(title))
        } + [
            Mutation(
                "an update accepts another account's executor", sees: "isolation", of: ["updateJob"],
                .sent { $0["executorId"] = nil }
            )
            .that(.fails("an update cannot give a job another account's executorId"))
        ]

    private static let features: [Mutation] = [
        ("addFeatureToAccount", 201), ("removeFeatureFromAccount", 204), ("addAllFeaturesToAccount", 200),
        ("removeAllFeaturesFromAccount", 200),
    ].map { operation, status in
        Mutation(
            "\(operation) changes every account", sees: "features", of: [operation],
            .also(status) { request in
                var request = atHome(request)
                request.url.replace(/accounts\/\d+/, with: "accounts/457")
                return request
            }
        ).that(.fails("\(operation) leaves other accounts alone"))
    }

    /// The same request by the operator in the suite's first account, which follows the default seed's account 456.
    private static func atHome(_ request: TransportRequest) -> TransportRequest {
        var request = request
        request.headers =
            Authentication.operator(username: "username", password: "password").headers + [
                HeaderField("X-Account-ID", "457")
            ]
        return request
    }

    private static func withHomesResponse(_ change: @escaping @Sendable (inout JSON, _ home: JSON) -> Void)
        -> Mutation.Kind
    {
        .relay { request, send in
            var response = try await send(request)
            guard response.status == 200, !request.url.contains("projectId") else { return response }
            var json = try JSON.parse(response.body)
            change(&json, try JSON.parse(await send(atHome(request)).body)["data"] ?? .null)
            response.body = json.serialized()
            return response
        }
    }
}
