import Scheduler0Client
import Synchronization
import WireJSON

/// Faults that resemble what the suite tolerates, each beside the variation that it resembles.
enum ToleranceMutations {
    static let all: [Mutation] = counters + refusals + orders + unsetFields

    /// Changes each successful response, which it counts for each server and URL.
    private static func nth(_ change: @escaping @Sendable (inout JSON, _ number: Int) -> Void) -> Mutation.Kind {
        let counts = Mutex<[String: Int]>([:])
        return .response { call, response in
            guard response.status == 200, var json = try? JSON.parse(response.body) else { return }
            counts.withLock { $0[call.request.url, default: 0] += 1 }
            change(&json, counts.withLock { $0[call.request.url, default: 0] })
            response.body = json.serialized()
        }
    }

    private static let counters: [Mutation] = [
        Mutation(
            "a reported run is logged and counted twice", sees: "local-executors", of: ["reportLocalExecutions"],
            .also(200) { request in
                guard var rows = try? JSON.parse(request.body), rows[0]?["uniqueId"] == "suite-a" else { return nil }
                rows.set("/*/uniqueId", "copy")
                return TransportRequest(
                    method: "POST", url: request.url, headers: request.headers, body: rows.serialized())
            }
        ).that(.fails("reported runs appear in the log and its totals")),
        Mutation(
            "only the first refused question costs a token", sees: "prompts",
            of: ["createJobsFromPrompt", "getAccountTokens"],
            SideEffectMutations.after("POST", 422) { json, _ in
                json.edit("/data/tokens") { .int(($0.intValue ?? 0) - 1) }
            }
        ).that(.fails("a prompt that is a question costs no token")),
        Mutation(
            "a test invocation's execution is refunded later", sees: "test-invoke", of: ["getExecutionCount"],
            nth { json, number in if number == 2 { json.edit("/data/executionCount") { .int(($0.intValue ?? 0) - 1) } }
            }
        ).that(.fails("a test invocation stores no job and uses no execution")),
        Mutation(
            "the tokens are too many at first", sees: "accounts", of: ["getAccountTokens"],
            nth { json, number in if number == 2 { json.set("/data/tokens", 24) } }
        ).that(.fails("a new account has no tokens, and more when given")),
        Mutation(
            "a total is too high at first", sees: "executions", of: ["getExecutionTotals"],
            nth { json, number in if number < 8 { json.set("/data/scheduled", 500) } }
        ).that(.fails("the totals count the successes and the plans of the log")),
        Mutation(
            "analytics come and go", sees: "executions", of: ["getExecutionAnalytics"],
            nth { json, number in if number % 2 == 1 { json.set("/data/points/*/failed", 0) } }
        ).that(.fails("analytics count the reported runs")),
        Mutation(
            "an AI limit is wrong at first", sees: "features", of: ["getAIUsage"],
            nth { json, number in if number == 1 { json.set("/data/prompt/limit", 5) } }
        ).that(.fails("features 6 and 7 raise the AI limits")),
    ]

    private static let refusals: [Mutation] = [
        ("another account's job", "jobId=", "isolation", "the execution log has only the account's own rows")
    ].map { name, query, scenario, title in
        Mutation(
            "the log refuses \(name)", sees: scenario, of: ["listExecutions"],
            .response { call, response in
                guard call.request.url.contains(query), !call.request.url.contains("limit=100") else { return }
                response.status = 400
                response.body = Array(#"{"data":"no","success":false}"#.utf8)
            }
        ).that(.fails(title))
    }

    private static func reversed(_ list: JSON) -> JSON { .array((list.arrayValue ?? []).reversed()) }

    /// Sorts jobs by spec with `@` before digits, in one direction or in both.
    private static func collating(_ directions: [String]) -> Mutation.Kind {
        .relay { request, send in
            guard let direction = directions.first(where: { request.url.hasSuffix("=spec&orderByDirection=\($0)") })
            else { return try await send(request) }
            var whole = request
            whole.url = request.url.replacing("limit=5&offset=2", with: "limit=100")
            var response = try await send(whole)
            var json = try JSON.parse(response.body)
            json.edit("/data/jobs") { jobs in
                func key(_ job: JSON) -> String { (job["spec"]?.stringValue ?? "").replacing("@", with: "!") }
                let rows = (jobs.arrayValue ?? []).sorted { direction == "asc" ? key($0) < key($1) : key($0) > key($1) }
                return .array(whole.url == request.url ? rows : Array(rows.dropFirst(2).prefix(5)))
            }
            response.body = json.serialized()
            return response
        }
    }

    private static let orders: [Mutation] = [
        Mutation(
            "repeated send times have the best last", sees: "send-times", of: ["suggestSendTimes"],
            nth { json, number in if number == 3 { json.edit("/data/suggestions", reversed) } }
        ).that(.fails("the same request gets the same suggestions")),
        Mutation(
            "deleting a job reorders its task's output", sees: "side-effects", of: ["deleteJob", "getAsyncTask"],
            SideEffectMutations.after("DELETE", 204) { json, _ in
                json.edit("/data/output") { (try? JSON.parse($0.stringValue ?? "")).map { .string(reversed($0).text) } }
            }
        ).that(.fails("deleteJob changes only its row")),
        Mutation("text has a Unicode collation", sees: "paging", of: ["listJobs"], collating(["asc", "DESC"])).that(
            .passes),
        Mutation("each direction has its own collation", sees: "paging", of: ["listJobs"], collating(["DESC"]))
            .that(.fails("/jobs is ordered by spec, both ways")),
    ]

    /// Gives a project its dateCreated as dateModified.
    private static func modifiedAtCreation(always: Bool) -> Mutation.Kind {
        .response { _, response in
            guard var json = try? JSON.parse(response.body), let created = json["data"]?["dateCreated"],
                always || json["data"]?["dateModified"]?.stringValue == nil
            else { return }
            json.set("/data/dateModified", created)
            response.body = json.serialized()
        }
    }

    private static let unsetFields: [Mutation] = [
        Mutation("a new row has a dateModified", sees: "projects", modifiedAtCreation(always: false)).that(.passes),
        Mutation("a new row's dateModified never moves", sees: "projects", modifiedAtCreation(always: true))
            .that(.isQuirk("projects-lose-authors")),
        Mutation(
            "an update returns an author that the row lacks", sees: "consistency", of: ["getJob", "listJobs"],
            .json(200) { json in
                json.set(json["data"]?["id"] == .none ? "/data/jobs/*/modifiedBy" : "/data/modifiedBy", JSON.null)
            }
        ).that(.fails("updateJob returns the updated row")),
        Mutation(
            "an unset author is empty", sees: "projects", of: ["getProject"],
            .json(200) { json in
                for name in ["createdBy", "modifiedBy"] where json["data"]?[name]?.stringValue == nil {
                    json.set("/data/\(name)", "")
                }
            }
        ).that(.passes),
        Mutation(
            "a date in year 1 is omitted", sees: "runs", of: ["listJobs"],
            .json(200) { json in
                json.edit("/data/jobs/*/lastExecutionDate") { $0 == "0001-01-01T00:00:00Z" ? .none : .some($0) }
                json.set("/data/jobs/*/deletedBy", "")
            }
        ).that(.passes),
        Mutation(
            "no job has a last run", sees: "runs", of: ["listJobs"], .set(200, "/data/jobs/*/lastExecutionDate", .none)
        )
        .that(.isQuirk("last-execution-unset")),
    ]
}
