import CivilTime
import HTTPSyntax
import MockCore
import MockServer
import Scheduler0Client
import Synchronization
import WireJSON

/// A mutation for each rule of the scenarios `runs` and `webhooks`.
enum RunMutations {
    static let all: [Mutation] = runs + specs + changes + webhooks + laterRuns

    private static let runs: [Mutation] = [
        Mutation("no job runs", sees: "runs", of: ["createJobs", "updateJob"], .sent { $0["status"] = "inactive" })
            .that(.fails("jobs that are due run")),
        job("a cron job runs once", "a job with a cron spec runs repeatedly") {
            if $0["spec"]?.stringValue?.contains(",") == true { $0["spec"] = nil }
        },
        job("@every runs once", "a job with @every runs repeatedly") {
            if $0["spec"]?.stringValue?.contains("@") == true { $0["spec"] = nil }
        },
        job("specs are read in UTC", "a spec is read in the job's time zone") { $0["timezone"] = "UTC" },
        job("no one-time job runs", "a one-time job runs") { if $0["spec"] == nil { $0["status"] = "inactive" } },
        job("a one-time job recurs", "a one-time job runs only once") { $0["spec"] = $0["spec"] ?? "@every 2s" },
        job("an inactive job runs", "an inactive job does not run") { $0["status"] = nil },
        job("the end is ignored", "no job runs after its endDate") { $0["endDate"] = nil },
        job("the start is ignored", "no job runs before its startDate") {
            if $0["spec"] != nil { $0["startDate"] = nil }
        },
        job("every spec means each second", "a job runs only when its spec says so") {
            if $0["spec"] != nil { $0["spec"] = "* * * * * *" }
        },
        Mutation(
            "the last job of a batch does not run", sees: "runs", of: ["createJobs"],
            .request { request in
                guard var jobs = try? JSON.parse(request.body), let count = jobs.arrayValue?.count, count > 1 else {
                    return false
                }
                jobs.set("/\(count - 1)/status", "inactive")
                request.body = jobs.serialized()
                return true
            }
        ).that(.fails("every job of a batch runs")),
        Mutation("an update stops a job", sees: "runs", of: ["updateJob"], .sent { $0["status"] = "inactive" }).that(
            .fails("a job still runs after an update")),
        Mutation("a paused job runs", sees: "runs", of: ["updateJob"], .sent { $0["status"] = nil }).that(
            .fails("a job that was made inactive does not run")),
        Mutation(
            "a deleted job runs", sees: "runs", of: ["deleteJob"],
            .swallow { _ in TransportResponse(status: 204, headers: [], body: []) }
        ).that(.fails("a deleted job does not run")),
    ]

    private static let specs: [Mutation] =
        ["minute", "hour", "day of the month", "month", "weekday"].enumerated().map { index, name in
            spec("a spec's \(name) is ignored", "a spec's \(name) counts") { if $0.count == 6 { $0[index + 1] = "*" } }
        } + [
            spec("a step is ignored", "a spec's step counts") { $0[0] = $0[0].prefix { $0 != "/" } },
            spec("a named month never comes", "a spec can name the day, the month and the weekday") {
                if $0.count == 6, let month = Int($0[4].prefix { $0 != "," }) { $0[4] = "\((month + 5) % 12 + 1)" }
            },
            spec("an interval is a second short", "an interval is not shorter than it says") {
                if $0[1] == "3s" { $0[1] = "2s" }
            },
            spec("only an interval's seconds are read", "an interval's minutes and hours count") {
                if $0[1] == "1m1s" { $0[1] = "1s" }
            },
        ]

    private static let changes: [Mutation] = [
        Mutation(
            "a deleted project's job runs", sees: "runs", of: ["deleteProject"],
            .swallow { _ in TransportResponse(status: 204, headers: [], body: []) }
        )
        .that(.fails("the job of a deleted project does not run")),
        Mutation(
            "a resumed job stays paused", sees: "runs", of: ["updateJob"],
            .sent { if $0["status"] == "active" { $0["status"] = nil } }
        )
        .that(.fails("a job runs after it was made active again")),
        Mutation("an earlier end is lost", sees: "runs", of: ["updateJob"], .sent { $0["endDate"] = nil })
            .that(.fails("no job runs after an endDate that an update has set")),
        Mutation("a later end is lost", sees: "runs", of: ["updateJob"], .sent { $0["endDate"] = nil })
            .that(.fails("a job runs until an endDate that an update has postponed")),
        webhook("the old data is sent", "a webhook has its job's data", of: ["updateJob"], .sent { $0["data"] = nil }),
        webhook("the old executor is called", address, of: ["updateJob"], .sent { $0["executorId"] = nil }),
        webhook(
            "the old retryMax applies", "an updated retryMax applies", of: ["updateJob"], .sent { $0["retryMax"] = nil }
        ),
        webhook(
            "the old method is used", "a webhook has its executor's method", of: ["updateExecutor"],
            .sent { $0["webhookMethod"] = nil }),
    ]

    private static let laterRuns: [Mutation] = [
        field(
            "every run is a first run", "a later run names the one before and its outcome, success",
            "/lastExecutionDateTime", "0001-01-01T00:00:00Z"),
        changed("a run names itself", "a later run names the one before and its outcome, success") { request in
            guard var body = try? JSON.parse(request.body), body["lastExecutionStatus"] == "success" else { return }
            body.set("/lastExecutionDateTime", .string(WallClock().now.rfc3339()))
            request.body = body.serialized()
        },
        changed("a failed run is called a success", "a later run names the one before and its outcome, failed") {
            $0.body.replace(Array("\"failed\"".utf8), with: Array("\"success\"".utf8))
        },
    ]

    private static func spec(_ name: String, _ title: String, _ change: @escaping @Sendable (inout [Substring]) -> Void)
        -> Mutation
    {
        job(name, title) { job in
            guard var fields = job["spec"]?.stringValue?.split(separator: " "), fields.count > 1 else { return }
            change(&fields)
            job["spec"] = .string(fields.joined(separator: " "))
        }
    }

    private static let address = "each job's webhook has its ID, and goes to the current URL of its executor"
    private static let secret = "a webhook has its executor's current secret"

    private static let webhooks: [Mutation] = [
        webhook("no webhook arrives", "jobs send webhooks", .webhook { _ in [] }),
        field("a webhook names project 999", "a webhook has its job's projectId", "/job/projectId", 999),
        webhook(
            "duplicates take the place of retries", "a failed webhook is retried retryMax times", tripledWithoutRetries),
        changed("every webhook is a POST", "a webhook has its executor's method") { $0.method = "POST" },
        changed("the secret is not sent", secret) { $0.headers.remove("X-Webhook-Secret") },
        changed("a webhook has no content type", "a webhook is declared as JSON") { $0.headers.remove("Content-Type") },
        field("a webhook names job 999", address, "/job/id", 999),
        field("a webhook loses the data", "a webhook has its job's data", "/jobs/*/job/data", ""),
        field(
            "a webhook's status is a number", "a webhook's body matches the OpenAPI document", "/lastExecutionStatus", 0
        ),
        webhook("the old secret is sent", secret, of: ["updateExecutor"], .sent { $0["webhookSecret"] = nil }),
        webhook("the old URL is called", address, of: ["updateExecutor"], .sent { $0["webhookUrl"] = nil }),
        webhook(
            "nothing is aggregated", "with payloadAggregation, jobs that are due together share a webhook",
            of: ["createExecutor"], .sent { $0["payloadAggregation"] = false }),
        webhook(
            "everything is aggregated", "without payloadAggregation, each job has a webhook of its own",
            of: ["createExecutor"], .sent { $0["payloadAggregation"] = true }),
        webhook(
            "one retry is missing", "a failed webhook is retried retryMax times", of: ["createJobs"],
            .sent { $0["retryMax"] = .int(max(($0["retryMax"]?.intValue ?? 0) - 1, 0)) }),
        webhook(
            "one retry too many", "a failed webhook is not retried more often than retryMax", of: ["createJobs"],
            .sent { $0["retryMax"] = .int(($0["retryMax"]?.intValue ?? 0) + 1) }),
        changed("a URL loses its query", "a webhook has the query of its executor's URL") { $0.target = $0.path },
        changed("a DELETE is sent as a POST", "a webhook has its executor's method") {
            if $0.method == "DELETE" { $0.method = "POST" }
        },
        changed("a webhook is cut off", "a webhook's body can be read") { $0.body = Array($0.body.prefix(2_000)) },
        webhook("a 404 is a success", "a webhook that gets a 404 is logged as a failure", .webhookStatus(404, 200)),
        webhook(
            "an invocation calls nothing", "a test invocation calls the executor",
            .webhook { $0.path.hasSuffix("invoked") ? [] : [$0] }),
        webhook("a 200 is retried", "an accepted webhook is not retried", .webhookStatus(200, 500)),
        webhook("a 204 is a failure", "a webhook that gets a 2xx is logged as a success", .webhookStatus(204, 500)),
        webhook(
            "a failure is logged as a success", "a webhook that gets a 500 is logged as a failure",
            of: ["listExecutions"], .json(200) { $0.edit("/data/executions/*/state") { $0 == 2 ? 1 : $0 } }),
    ]

    private static var tripledWithoutRetries: Mutation.Kind {
        let sent = Mutex<Set<[UInt8]>>([])
        return .webhook { webhook in
            sent.withLock { $0.insert(Array(webhook.path.utf8) + webhook.body).inserted }
                ? [webhook, webhook, webhook] : []
        }
    }

    /// The server schedules another job than the one that was sent.
    private static func job(_ name: String, _ title: String, _ change: @escaping @Sendable (inout JSONObject) -> Void)
        -> Mutation
    {
        Mutation(name, sees: "runs", of: ["createJobs"], .sent(change)).that(.fails(title))
    }

    private static func webhook(_ name: String, _ title: String, of operations: Set<String> = [], _ kind: Mutation.Kind)
        -> Mutation
    {
        Mutation(name, sees: "webhooks", of: operations, kind).that(.fails(title))
    }

    private static func changed(
        _ name: String, _ title: String, _ change: @escaping @Sendable (inout HTTPRequest) -> Void
    ) -> Mutation {
        webhook(
            name, title,
            .webhook { request in
                var request = request
                change(&request)
                return [request]
            })
    }

    private static func field(_ name: String, _ title: String, _ pointer: String, _ value: JSON) -> Mutation {
        changed(name, title) { request in
            var body = (try? JSON.parse(request.body)) ?? .null
            body.set(pointer, value)
            request.body = body.serialized()
        }
    }
}
