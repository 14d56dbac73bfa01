/// The title and the remedy of an event. `CALL` stands for a method and path, `NUMBER` for the number of a run.
struct EventWords {
    let title: String
    let remedy: String

    init(_ title: String, _ remedy: String) {
        self.title = title
        self.remedy = remedy
    }

    private static let lookFirst =
        "Look for its result (by name, or by a key in the job's data) before you retry or give up."
    private static let idempotent =
        "Make the handler idempotent: ignore a webhook whose job ID and lastExecutionDateTime you have handled. "
        + "Let that key expire before the next run, which can have the same one."
    private static let poll = "Read the task until its state is 3 (failed), or 2 with an output."
    private static let retryWrite = "Retry the write with growing pauses for about 20 seconds, or report the error."
    private static let setRetryMax = "Give the job a retryMax of 1 to 3, so that a failed delivery is tried again."

    static let byEvent: [String: EventWords] = [
        "response-lost": .init(
            "CALL was carried out, but its response was lost",
            "A connection error does not mean that the write failed. \(lookFirst)"),
        "transient-503": .init(
            "CALL returned 503 once",
            "Retry only the failed request, or report the error. Do not treat a 503 as success or as an empty result."),
        "outage": .init(
            "CALL returned 503, and so did its retries",
            "Report the error when the last retry has failed. Do not go on with an empty result or as after a success."),
        "retry-after": .init(
            "CALL returned 503 with Retry-After: 1", "Pause before a retry, for at least as long as Retry-After says."),
        "task-fails": .init(
            "CALL returned 202, but its task failed",
            "202 does not mean that the jobs exist. \(poll) Report a failed task, or create the jobs again."),
        "task-fails-late": .init(
            "The task behind CALL was unfinished at the first read, and then failed",
            "Do not take an unfinished task for a success. \(poll)"),
        "task-unfinished": .init("The task was unfinished at the first CALL", "\(poll) Set a time limit."),
        "task-repeated": .init(
            "The task behind CALL ran twice: each job exists twice, and its output has another shape",
            "The output is then {\"data\":[IDs]} instead of a list of jobs. Put a unique key in each job's data; after "
                + "creating, list the jobs and delete extra ones with that key."),
        "task-stuck": .init(
            "The task behind CALL never finished",
            "Limit the wait for a task. Afterwards look for its jobs before you create them again."),
        "webhook-early": .init(
            "A due job's webhook arrived before CALL had returned",
            "Commit your own record before you create the job, and find it by a key in the job's data. Or respond "
                + "with an error to a webhook that you do not know yet, and set retryMax."),
        "webhook-twice": .init("A webhook arrived twice", idempotent),
        "webhook-overlap": .init(
            "A second copy of a webhook arrived while the first was being handled",
            "Check and record a run in one step: a unique constraint, a conditional UPDATE or a lock."),
        "wrong-secret": .init(
            "A webhook came without the executor's secret",
            "Compare X-Webhook-Secret with the secret before anything else, and respond with 401 if it differs or is "
                + "missing."),
        "delivery-fails": .init(
            "The first delivery of a run failed",
            "\(setRetryMax) Handle a retry like a first delivery, and judge a run by its last attempt."),
        "other-jobs": .init(
            "The account held more than a page of other people's jobs and their executions",
            "Read pages until offset reaches total, and touch only the jobs that you have created."),
        "one-other-job": .init("The account held a job of someone else", "Touch only the jobs that you have created."),
        "job-gone": .init(
            "The job was gone when CALL came", "Create the job again when an update gets a 404, and store its new ID."),
        "webhook-new-field": .init(
            "A webhook had a field that the server may add one day",
            "Ignore unknown fields in the webhook and in its job. Be strict only about the job's data."),
        "webhook-late": .init(
            "A run that was due before midnight arrived after it",
            "Take a run's date from its schedule or its data, not from the time of the webhook's arrival."),
        "slow": .init("CALL took a second longer", "Allow a few seconds for a response. \(lookFirst)"),
        "gateway-page": .init(
            "CALL returned a gateway's 502 page in HTML", "Check the status before you parse the body as JSON."),
        "key-revoked": .init(
            "CALL returned 401, because the key had expired", "Report a 401. Do not retry it or treat it as no result."),
        "cut": .init(
            "CALL was carried out, but its response was cut off",
            "Treat an incomplete body as an unknown outcome. \(lookFirst)"),
        "garbage": .init(
            "CALL was carried out, but its response was not HTTP",
            "Treat a protocol error as an unknown outcome. \(lookFirst)"),
        "drip": .init("The response to CALL came in small pieces", "Read the whole body before you parse it."),
        "stall": .init("CALL was carried out, but never got a response", "Give every request a timeout. \(lookFirst)"),
        "closed-keep-alive": .init(
            "The connection was closed when it was reused after CALL",
            "Send a request again on a new connection if a reused one closes without a response."),
        "starting": .init(
            "CALL returned 503 from a node that was starting", "Retry after a pause, or report the error."),
        "leader-not-ready": .init("CALL returned 503 from a leader that was not ready", retryWrite),
        "no-leader": .init("CALL returned 503 during an election", retryWrite),
        "write-failure": .init("CALL returned 500, because the node lost its leadership", retryWrite),
        "leader-change": .init("CALL returned 500 at a change of leader", retryWrite),
        "follower": .init(
            "CALL was redirected to the leader with 302",
            "Repeat the request at Location with the same method and body. Most clients turn it into a GET."),
        "ai-quota-used": .init(
            "CALL returned 429, because the AI quota was used up", "Report it; a retry cannot help."),
        "no-credits": .init("CALL returned 402, because no credits were left", "Report it; a retry cannot help."),
        "classifier-down": .init(
            "The classifier behind CALL was down", "Treat `classification` as optional, and report a 503."),
        "models-fail": .init("CALL returned 500, because all models failed", "Report it, or retry later."),
        "missed-run": .init("Run NUMBER was skipped", "Let each run do all work that is due, not only its own."),
        "duplicate-run": .init("Run NUMBER was carried out twice", idempotent),
        "late-run": .init(
            "Run NUMBER came a minute late", "Take a run's time from the schedule, not from the webhook's arrival."),
        "lost-result": .init(
            "The result of run NUMBER was not logged",
            "Keep your own record of runs: the execution log and lastExecutionDateTime can miss one."),
        "webhook-status": .init("Webhook NUMBER got a 500 before it reached the handler", setRetryMax),
        "webhook-timeout": .init("Webhook NUMBER timed out before it reached the handler", setRetryMax),
        "webhook-refused": .init("The connection for webhook NUMBER was refused", setRetryMax),
        "webhook-slow": .init("Webhook NUMBER came five seconds late", "Do not depend on when a webhook arrives."),
    ]
}
