import Scheduler0Client
import WireJSON

/// Inputs that lose their effect, and lists that are right only for an easy sample.
enum InputMutations {
    static let all: [Mutation] = parameters + fields + samples

    private static let parameters: [Mutation] = [
        ("listExecutions", "executions", "limit"), ("listExecutions", "executions", "offset"),
        ("listPromptRequests", "prompt-log", "limit"), ("listPromptRequests", "prompt-log", "offset"),
        ("listPromptRequests", "prompt-log", "end"),
    ].map { Mutation("\($0) ignores \($2)", sees: $1, of: [$0], .without($2)) }

    private static let fields: [Mutation] =
        [
            lost("workingDir", "registerLocalExecutor", "local-executors").that(
                .fails("registerLocalExecutor stores workingDir as it was sent")),
            lost("jobQueueVersion", "reportLocalExecutions", "executions").that(
                .fails("a reported row keeps its jobQueueVersion")),
            lost("timezone", "scheduleFromPrompt", "schedule").that(
                .fails("a schedule stores its timezone, its author and the project's description")),
            lost("projectId", "scheduleFromPrompt", "schedule"),
            lost("executionTime", "testInvokeExecutor", "test-invoke"),
            lost("age", "testInvokeExecutor", "test-invoke").that(.fails("an age dates the job's last run back")),
        ]
        + [
            "sender", "message", "constraints", "preferences", "group_policy", "holiday_policy", "availability",
            "metadata",
        ].map {
            lost($0, "suggestSendTimes", "send-times")
        }

    private static let samples: [Mutation] =
        [
            Mutation(
                "an update drops a date's offset", sees: "jobs", of: ["updateJob"],
                .sent { if let end = $0["endDate"]?.stringValue { $0["endDate"] = .string(end.prefix(19) + "Z") } }),
            Mutation("a pull has ten jobs", sees: "local-executors", of: ["pullLocalExecutorJobs"], firstRows(10)),
            Mutation("a pull has a hundred jobs", sees: "batches", of: ["pullLocalExecutorJobs"], firstRows(100)),
            Mutation(
                "a URL is stored in lower case", sees: "executors", of: ["createExecutor"],
                .sent { if let url = $0["webhookUrl"]?.stringValue { $0["webhookUrl"] = .string(url.lowercased()) } }
            ).that(.fails("createExecutor stores webhookUrl as it was sent")),
            Mutation(
                "data is written again as JSON", sees: "jobs", of: ["createJobs"],
                .sent {
                    if let data = try? JSON.parse($0["data"]?.stringValue ?? "") { $0["data"] = .string(data.text) }
                }
            ).that(.fails("createJobs stores data as it was sent")),
            Mutation(
                "analytics ignore the time of day", sees: "executions",
                WriteMutations.url("startTime=21", "startTime=00")),
        ]
        + ["expires_at", "executor_id", "start_date", "end_date", "date_modified"].map {
            Mutation("\($0) orders by ID", sees: "paging", WriteMutations.url("orderBy=\($0)", "orderBy=id"))
        }

    private static func lost(_ field: String, _ operation: String, _ scenario: String) -> Mutation {
        WriteMutations.lost(field, operation, scenario)
    }

    private static func firstRows(_ count: Int) -> Mutation.Kind {
        .json(200) { $0.edit("/data") { .array(Array(($0.arrayValue ?? []).prefix(count))) } }
    }
}
