import HTTPSyntax
import Scheduler0Client
import Synchronization
import WireJSON

/// Regressions that show only if an effect is read back, a sample is not the default, or an update has every rule.
enum EffectMutations {
    static let all: [Mutation] = runs + quota + batches + samples + rules + updates + accounts

    private static func mutation(
        _ name: String, _ scenario: String, _ operations: Set<String>, fails title: String, _ kind: Mutation.Kind
    ) -> Mutation {
        Mutation(name, sees: scenario, of: operations, kind).that(.fails(title))
    }

    /// Changes each job of a list.
    private static func listed(_ change: @escaping @Sendable (inout JSON) -> Void) -> Mutation.Kind {
        .json(200) { json in
            json.edit("/data/jobs/*") { job in
                var job = job
                change(&job)
                return job
            }
        }
    }

    private static let runs: [Mutation] = [
        mutation(
            "a finished one-time job stays active", "runs", ["listJobs"],
            fails: "a one-time job is inactive after its run",
            listed { if $0["spec"]?.stringValue?.isEmpty != false { $0.set("/status", "active") } }),
        mutation(
            "an ended job stays active", "runs", ["listJobs"], fails: "a recurring job is inactive after its endDate",
            listed { if $0["spec"] == "* * * * * *" { $0.set("/status", "active") } }),
        mutation(
            "a recurring job is inactive after a run", "runs", ["listJobs"],
            fails: "a job stays active until its endDate", listed { $0.set("/status", "inactive") }),
        mutation(
            "a run clears its job's data", "runs", ["listJobs"],
            fails: "a run keeps its job, and the job's other fields",
            listed { $0.set("/data", nil) }),
        mutation(
            "a run leaves no date in its job", "runs", ["listJobs"], fails: "a job has the date of its last run",
            listed { $0.set("/lastExecutionDate", "2020-01-01T00:00:00Z") }),
        mutation(
            "all plans of a job have one ID", "runs", ["listExecutions"],
            fails: "the log has a row for each planned run",
            .set(200, "/data/executions/*/uniqueId", "one")),
        Mutation(
            "the log names an earlier run as the next", sees: "runs", of: ["listExecutions"],
            .set(200, "/data/executions/*/nextExecutionDatetime", "2020-01-01T00:00:00Z")
        ).that(.isQuirk("outcomes-have-no-identity")),
        mutation(
            "a job that has failed stays active", "webhooks", ["listJobs"],
            fails: "a one-time job is inactive after its last retry",
            listed { if $0["retryMax"] == 1 { $0.set("/status", "active") } }),
        mutation(
            "an executor's update misses its existing jobs", "webhooks", ["createJobs", "updateExecutor"],
            fails: "each job's webhook has its ID, and goes to the current URL of its executor", urlLostAfterJobs),
    ]

    private static var urlLostAfterJobs: Mutation.Kind {
        let hasJobs = Atomic(false)
        return .request { request in
            if request.method == "POST" { hasJobs.store(true, ordering: .relaxed) }
            guard request.method == "PUT", hasJobs.load(ordering: .relaxed), var body = try? JSON.parse(request.body)
            else { return false }
            body.set("/webhookUrl", nil)
            request.body = body.serialized()
            return true
        }
    }

    /// The count falls `factor` times as fast as it should.
    private static func charged(_ factor: Int64) -> Mutation.Kind {
        .json(200) { $0.edit("/data/executionCount") { .int(1_000 - (1_000 - ($0.intValue ?? 0)) * factor - 1) } }
    }

    private static let quota: [Mutation] =
        [
            ("runs", "each run uses an execution"), ("webhooks", "each run uses an execution"),
            ("local-executors", "each reported run uses one execution"),
        ].flatMap { scenario, title in
            [("nothing", 0), ("double", 2)].map { price, factor in
                mutation("\(scenario) cost \(price)", scenario, ["getExecutionCount"], fails: title, charged(factor))
            }
        } + [
            mutation(
                "prompts are not counted", "prompts", ["getAIUsage"],
                fails: "an answered prompt counts once in the AI usage", .set(200, "/data/prompt/used", 7))
        ]

    private static let batches: [Mutation] = [
        mutation(
            "a task gives a batch's IDs in reverse", "batches", ["getAsyncTask"],
            fails: "100 jobs are made, in the order given",
            .json(200) { json in
                json.edit("/data/output") { output in
                    guard var jobs = (try? JSON.parse(output.stringValue ?? ""))?.arrayValue else { return output }
                    for (index, id) in jobs.map({ $0["id"] }).reversed().enumerated() { jobs[index].set("/id", id) }
                    return .string(JSON.array(jobs).text)
                }
            }),
        mutation(
            "a batch's jobs get the first one's retryMax", "batches", ["createJobs"],
            fails: "the jobs of a batch do not get each other's values",
            .request { request in
                guard var jobs = try? JSON.parse(request.body), let first = jobs[0]?["retryMax"] else { return false }
                jobs.set("/*/retryMax", first)
                request.body = jobs.serialized()
                return true
            }),
    ]

    private static func changed(_ list: String, _ change: @escaping @Sendable ([JSON]) -> [JSON]) -> Mutation.Kind {
        .sent { body in if let values = body[list]?.arrayValue { body[list] = .array(change(values)) } }
    }

    private static let samples: [Mutation] = [
        mutation(
            "an update resets webhookMethod", "executors", ["updateExecutor"],
            fails: "updateExecutor of description keeps the other fields",
            .sent { $0["webhookMethod"] = $0["webhookMethod"] ?? "POST" }),
        mutation(
            "an update resets cloudProvider", "executors", ["updateExecutor"],
            fails: "updateExecutor of region keeps the other fields",
            .sent { if $0["region"] != nil { $0["cloudProvider"] = $0["cloudProvider"] ?? "aws" } }),
        mutation(
            "an update sorts the tags", "executors", ["updateExecutor"],
            fails: "updateExecutor of description keeps the other fields",
            changed("tags") { $0.sorted { $0.text < $1.text } }),
        mutation(
            "a new executor's tags are sorted", "executors", ["createExecutor"],
            fails: "createExecutor stores tags as it was sent", changed("tags") { $0.sorted { $0.text < $1.text } }),
        mutation(
            "the fallback models are dropped", "ai-settings", ["updateAISettings"],
            fails: "the fallback models are stored in their order", changed("active_models") { Array($0.prefix(1)) }),
        mutation(
            "a list has only a key's first scope", "consistency", ["listCredentials"],
            fails: "listed credentials have the values of their rows",
            .json(200) { $0.edit("/data/credentials/*/scopes") { .array(Array(($0.arrayValue ?? []).prefix(1))) } }),
    ]

    private static let rules: [Mutation] = [
        mutation(
            "an update accepts any size of data", "jobs", ["updateJob"],
            fails: "a change to 3073 bytes of data is refused",
            .sent { if $0["data"]?.stringValue?.count == 3073 { $0["data"] = "short" } }),
        mutation(
            "an update accepts the zone Local", "jobs", ["updateJob"], fails: "a change to timezone Local is refused",
            .sent { if $0["timezone"] == "Local" { $0["timezone"] = "UTC" } }),
        mutation(
            "an update's limit is a byte lower", "jobs", ["updateJob"],
            fails: "a change to a job with data of 3 KB is accepted",
            .sent { if let data = $0["data"]?.stringValue, data.count == 3072 { $0["data"] = .string(data + "x") } }),
        mutation(
            "a refused update stores its author", "jobs", ["updateJob"],
            fails: "a change to an unknown spec is refused",
            .also(400) { request in
                guard let body = try? JSON.parse(request.body), let author = body["modifiedBy"] else { return nil }
                var valid = request
                valid.body = JSON.object(["projectId": body["projectId"] ?? .null, "modifiedBy": author]).serialized()
                return valid
            }),
        mutation(
            "an update accepts any type", "executors", ["updateExecutor"],
            fails: "a change to an unknown type is refused",
            .sent { if $0["type"] == "carrier_pigeon" { $0["type"] = "webhook_url" } }),
        mutation(
            "a new project's description may be blank", "projects", ["createProject"],
            fails: "a project with a blank description is refused",
            .sent { if $0["description"] == " " { $0["description"] = "d" } }),
    ]

    private static let updates: [Mutation] = [
        mutation(
            "an update trims the data", "jobs", ["updateJob"],
            fails: "updateJob stores the everyday values of createJobs",
            .sent {
                $0["data"] = $0["data"].map {
                    $0.stringValue?.last == "\t" ? .string(String($0.stringValue?.dropLast() ?? "")) : $0
                }
            }),
        mutation(
            "a null status activates a job", "jobs", ["updateJob"],
            fails: "null and empty values change nothing in an update",
            .sent { if $0["status"] == JSON.null { $0["status"] = "active" } }),
        mutation(
            "an update reads a local date as UTC", "jobs", ["updateJob"],
            fails: "a change to a job with dates without offset is accepted",
            .sent { if $0["startDate"] == "2098-01-01T09:00:00" { $0["startDate"] = "2098-01-01T09:00:00+00:00" } }),
        mutation(
            "an update does not compare a start with the stored end", "jobs", ["updateJob"],
            fails: "a change to a start after its end is refused",
            .sent { if $0["startDate"] == "2099-07-01T00:00:00Z" { $0["startDate"] = .none } }),
        mutation(
            "tags cannot be removed", "executors", ["updateExecutor"], fails: "an update can remove all tags",
            .sent { if $0["tags"] == [] { $0["tags"] = ["c"] } }),
        mutation(
            "archived false archives", "credentials", ["updateCredential"],
            fails: "an update with archived false brings a credential back",
            .sent { if $0["archived"] == false { $0["archived"] = true } }),
        mutation(
            "an empty secret replaces the stored one", "webhooks", ["updateExecutor"],
            fails: "a webhook has its executor's current secret",
            .sent { if $0["webhookSecret"] == "" { $0["webhookSecret"] = " " } }),
        mutation(
            "the totals leave out the server's runs", "runs", ["getExecutionTotals"],
            fails: "the totals count the runs of the log", .set(200, "/data/failed", 0)),
        mutation(
            "the date of a job's first run stays", "runs", ["listJobs"], fails: "a job has the date of its last run",
            listed { $0.set("/lastExecutionDate", $0["startDate"]) }),
    ]

    private static let accounts: [Mutation] = [
        mutation(
            "renaming an account drops its features", "accounts", ["updateAccount"],
            fails: "updateAccount keeps the account's other values",
            .also(200) { TransportRequest(method: "DELETE", url: $0.url + "/features/all", headers: $0.headers) }),
        mutation(
            "the AI limits stay raised", "features", ["getAIUsage"],
            fails: "removing features 6 and 7 lowers the AI limits again", .set(200, "/data/prompt/limit", 100_000)),
    ]
}
