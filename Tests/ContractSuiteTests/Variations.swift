import CivilTime
import MockServer
import Scheduler0Client
import Synchronization
import WireJSON

/// What a correct server may do differently from the mock.
enum Variations {
    static let all: [Mutation] = (others + reworded + rewritten + running).map { $0.that(.passes) }

    private static let others: [Mutation] = [
        Mutation(
            "equal dates are listed by ascending ID", sees: "paging", of: ["listJobs"],
            .response { call, response in
                guard !call.request.url.contains("orderBy"), var json = try? JSON.parse(response.body) else { return }
                json.edit("/data/jobs") { jobs in
                    .array((jobs.arrayValue ?? []).reversed().sorted { date(of: $0) > date(of: $1) })
                }
                response.body = json.serialized()
            }),
        Mutation("reported runs reach the log late", sees: "local-executors", of: ["listExecutions"], lag(1)),
        Mutation(
            "an update keeps the job's project", sees: "jobs", of: ["updateJob"],
            .relay { request, send in
                guard var body = try? JSON.parse(request.body), let project = body["projectId"], project != 999_999_999
                else { return try await send(request) }
                let stored = try await send(TransportRequest(method: "GET", url: request.url, headers: request.headers))
                body.set("/projectId", try JSON.parse(stored.body)["data"]?["projectId"])
                return try await send(
                    TransportRequest(method: "PUT", url: request.url, headers: request.headers, body: body.serialized())
                )
            }),
        Mutation(
            "features come in another order", sees: "features", of: ["listFeatures"],
            .json(200) { $0.edit("/data") { .array(($0.arrayValue ?? []).reversed()) } }),
        Mutation(
            "an unused AI setting is null", sees: "ai-settings", of: ["getAISettings", "getAccountAISettings"],
            .set(200, "/data/model", JSON.null)),
        Mutation(
            "a read writes UTC as an offset", sees: "projects", of: ["getProject"],
            .json(200) {
                $0.edit("/data/dateCreated") { .string(($0.stringValue ?? "").replacing("Z", with: "+00:00")) }
            }),
        Mutation(
            "a project's unset author is null if the mock omits it, and the reverse", sees: "consistency",
            of: ["getProject"],
            .json(200) { json in
                let author = json["data"]?["modifiedBy"]
                json.set("/data/modifiedBy", author?.isNull == true ? JSON?.none : author ?? JSON.null)
            }),
        Mutation("the totals lag", sees: "local-executors", of: ["getExecutionTotals"], .late),
        Mutation(
            "an update writes an unset field in another way", sees: "consistency", of: ["updateJob"],
            .json(200) { json in
                json.set("/data/deletedBy", json["data"]?["deletedBy"]?.isNull == true ? JSON?.none : JSON.null)
            }),
    ]

    private static let reworded: [Mutation] = ["scopes", "jobs", "paging", "prompts"].map { scenario in
        Mutation(
            "the errors of \(scenario) are reworded", sees: scenario,
            .response { _, response in
                guard response.status >= 400, var json = try? JSON.parse(response.body) else { return }
                json.edit("/data") { $0.stringValue == nil ? $0 : "no" }
                response.body = json.serialized()
            })
    }

    private static let rewritten: [Mutation] = [
        "isolation", "determinism", "prompt-log", "side-effects", "unknown-fields", "credentials", "consistency",
        "ai-settings", "local-executors", "paging",
    ].map { scenario in
        let count = Counter()
        return Mutation(
            "every other response of \(scenario) is written differently", sees: scenario,
            .response { call, response in
                guard response.status == 200, var json = try? JSON.parse(response.body),
                    count.next(call.operationID ?? "") % 2 == 0
                else { return }
                let isUnordered = ["listFeatures", "pullLocalExecutorJobs"].contains(call.operationID)
                json.edit("/data") { rewrite($0, isUnordered: isUnordered) }
                response.body = json.serialized()
            })
    }

    private final class Counter: Sendable {
        private let counts = Mutex<[String: Int]>([:])

        func next(_ operation: String) -> Int {
            counts.withLock { counts in
                counts[operation, default: 0] += 1
                return counts[operation, default: 0]
            }
        }
    }

    /// Reverses members and unordered lists, omits a job's unset author, and gives `dateCreated` another offset.
    private static func rewrite(_ value: JSON, isUnordered: Bool = false) -> JSON {
        if let rows = value.arrayValue { return .array((isUnordered ? rows.reversed() : rows).map { rewrite($0) }) }
        guard var object = value.objectValue else { return value }
        if object["dateCreated"]?.stringValue != nil {
            object["dateCreated"] = .string(date(of: value).rfc3339(offsetSeconds: 7200))
        }
        if object["timezone"] != .none, object["deletedBy"]?.isNull == true { object["deletedBy"] = .none }
        let fields = object.members.reversed()
        return .object(
            JSONObject(
                fields.map { ($0.key, rewrite($0.value, isUnordered: ["scopes", "features"].contains($0.key))) }))
    }

    private static let running: [Mutation] =
        ["runs", "webhooks"].flatMap { scenario in
            [
                Mutation("the log of \(scenario) lags", sees: scenario, of: ["listExecutions"], lag(5)),
                Mutation(
                    "the jobs of \(scenario) are stored slowly", sees: scenario, of: ["createJobs"],
                    .relay { request, send in
                        try await Task.sleep(for: .milliseconds(scenario == "runs" ? 300 : 700))
                        return try await send(request)
                    }),
            ]
        } + [
            Mutation(
                "every run is logged twice", sees: "runs", of: ["listExecutions"],
                .json(200) { json in
                    guard json["data"]?["offset"] == 0, json["data"]?["total"]?.intValue ?? 0 <= 100 else { return }
                    json.edit("/data/executions") { .array(($0.arrayValue ?? []).flatMap { [$0, $0] }) }
                }),
            Mutation("every webhook comes twice", sees: "webhooks", .webhook { [$0, $0] }),
        ]

    private static func lag(_ seconds: Int64) -> Mutation.Kind {
        .request { request in
            request.url += "&endDate=\((WallClock().now - .seconds(seconds)).rfc3339())"
            return true
        }
    }

    private static func date(of row: JSON) -> Instant {
        row["dateCreated"]?.stringValue.flatMap(Instant.init(rfc3339:)) ?? .epoch
    }
}
