import CivilTime
import WireJSON

/// The faults that affect AI models, tasks, jobs, runs and webhooks.
extension FaultEntry {
    static let ai: [FaultEntry] = [
        FaultEntry(
            "ai-quota-used", .ai, sees: "429 from the AI endpoints; the `X-RateLimit-…` headers show 0 remaining.",
            there: "when the monthly quota is exhausted"
        ) { _ in AIFault(place: .quota) },
        FaultEntry(
            "no-credits", .ai, sees: "402 for prompts, with `X-RateLimit-…` headers.",
            there: "when the platform's credits are used up"
        ) { _ in AIFault(place: .credits) },
        FaultEntry(
            "classifier-down", .ai,
            sees:
                "503 for `/ai/prompt/classify` and `/ai/suggestions/analyze`; prompts succeed without `classification`.",
            there: "when its classifier is unavailable"
        ) { _ in AIFault(place: .classifier) },
        FaultEntry(
            "models-fail", .ai, ["models": nil],
            sees:
                "500 `all prompt executors failed: …`; with `models`, only that many fail and the account's next model responds.",
            there: "when a provider is down"
        ) { AIFault(place: .models, models: $0.number("models").map(Int.init)) },
    ]

    static let tasks: [FaultEntry] = [
        FaultEntry(
            "task-fails", .task, ["output": nil],
            sees: "POST /jobs returns 202, but its task fails (state 3) with `output` and creates no job.",
            there: "when its database fails"
        ) { TaskFault.fails(output: $0.text("output")) },
        FaultEntry(
            "task-stuck", .task, sees: "The task stays in state 1; GET returns it after waiting one second.",
            there: "after a crash"
        ) { _ in TaskFault.stuck },
        FaultEntry(
            "task-repeated", .task, sees: "Each job is created twice; the output is `{\"data\":[ids],…}`.",
            there: "when the leader is lost before the task has ended"
        ) { _ in TaskFault.repeated },
        FaultEntry(
            "task-unfinished", .task,
            sees: "GET returns a finished task in state 1, without output. Set `times` to the number of such reads.",
            there: "while the task is running"
        ) { _ in UnfinishedTaskFault() },
    ]

    static let jobs: [FaultEntry] = [
        FaultEntry(
            "other-jobs", .job, ["count": 120],
            sees: "Lists of jobs begin with `count` jobs of other people, and so do lists of executions that are not "
                + "empty. Their data has the form of yours. They can be read and deleted, but never change or run.",
            there: "when services share an account"
        ) { OtherJobsFault(count: $0.number("count") ?? 0, needsModel: $0.flag("injected")) },
        FaultEntry(
            "job-gone", .job,
            sees: "The job is deleted just before PUT /jobs/{id} updates it. Under the default profile, as on the real "
                + "server, that update succeeds and brings the job back. `where` also takes `job`.",
            there: "when another client has deleted the job"
        ) { _ in GoneJobFault() },
    ]

    static let runs: [FaultEntry] = [
        FaultEntry(
            "missed-run", .run, sees: "A due run is skipped and not logged; later runs continue.",
            there: "while no node is up"
        ) { _ in RunFault.missed },
        FaultEntry(
            "duplicate-run", .run, sees: "The executor is called twice for one run; nothing marks the repeat.",
            there: "when the leader is lost while runs are in flight"
        ) { _ in RunFault.repeated },
        FaultEntry(
            "late-run", .run, ["by": "PT1M"],
            sees: "The run is delayed by the duration `by`; its log entry keeps the scheduled time."
        ) { RunFault.late(by: $0.span("by") ?? .zero) },
        FaultEntry(
            "lost-result", .run, sees: "The executor is called, but the result is not logged; later runs continue."
        ) { _ in RunFault.unrecorded },
    ]

    static let webhooks: [FaultEntry] = [
        FaultEntry(
            "webhook-status", .webhook, ["status": 500],
            sees: "The run ends as if the receiver had returned `status`; no webhook is sent."
        ) { WebhookFault(end: .answered(status: Int($0.number("status") ?? 500))) },
        FaultEntry(
            "webhook-timeout", .webhook, sees: "The run fails after the 30 s timeout; no webhook is sent."
        ) { _ in WebhookFault(pause: Delivery.timeLimit, end: .timedOut) },
        FaultEntry(
            "webhook-refused", .webhook, sees: "The run fails as if the receiver had refused the connection."
        ) { _ in WebhookFault(end: .refused) },
        FaultEntry(
            "webhook-slow", .webhook, ["delay": "PT5S"],
            sees: "The webhook is sent after `delay`; with 30 s or more it times out."
        ) { values in
            let delay = values.span("delay") ?? .zero
            return delay < Delivery.timeLimit
                ? WebhookFault(pause: delay) : WebhookFault(pause: Delivery.timeLimit, end: .timedOut)
        },
    ]

    /// Under these faults the webhook still reaches its receiver, but in an unusual way.
    static let unusualWebhooks: [FaultEntry] = [
        FaultEntry(
            "webhook-twice", .webhook, sees: "The webhook is sent again after the receiver has accepted it.",
            there: "when the leader is lost while runs are in flight"
        ) { _ in WebhookChange { $0.copies = .repeated } },
        FaultEntry(
            "webhook-overlap", .webhook, sees: "Two copies arrive at once. The run succeeds if either is accepted.",
            there: "when the leader is lost while runs are in flight"
        ) { _ in WebhookChange { $0.copies = .overlapping } },
        FaultEntry(
            "wrong-secret", .webhook,
            sees: "The receiver also gets a copy with a wrong secret and, if it refuses that, one without any.",
            there: "never, but anyone can call a public URL"
        ) { _ in WebhookChange { $0.copies = .forged } },
        FaultEntry(
            "webhook-early", .webhook,
            sees: "The webhook of a new job that is due within 10 s arrives before POST /jobs has returned.",
            there: "when the response is slow"
        ) { EarlyWebhookFault(isInjected: $0.flag("injected")) },
        FaultEntry(
            "webhook-late", .webhook,
            sees:
                "A run that is due from 23:30 in its job's time zone arrives at 00:01, unless the next run is due by then."
        ) { values in
            let offset = values.flag("beforeMidnight") ? Span.seconds(-1) : .minutes(1)
            return MidnightFault(offset: offset, staysInAdvance: values.flag("injected"))
        },
        FaultEntry(
            "webhook-new-field", .webhook, sees: "The body and its `job` have one more field; `data` is unchanged.",
            there: "possible after an upgrade"
        ) { _ in WebhookChange { $0.body = Payload.addingField(to: (try? JSON.parse($0.body)) ?? .null).serialized() }
        },
    ]
}
