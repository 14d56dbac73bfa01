import CivilTime
import HTTPSyntax
import Scheduler0API
import WireJSON

/// `POST /executors/{id}/test-invoke`. Read in source: server-behaviour 4.5; documented: sdk-behaviour 3 (200 also when the
/// target fails).
enum TestInvocation {
    static let handlers: [String: Handler] = ["testInvokeExecutor": invoke]

    private static func invoke(_ request: Request) throws -> any HandlerReturn {
        let id = try request.pathID()
        let fields = try body(request)
        try StrictDecoding(api: request.api).check(testInvocation: fields)
        let still = "the real server still calls the deleted executor"
        guard let executor = try StoredExecutor.find(id, request, evenDeleted: still) else {
            throw Problem.executorUnknown(id)
        }
        if executor.type == .local { throw Problem.localExecutorNotInvocable }
        let age = try age(fields)
        let executionTime = try fields.date("executionTime", in: .utc) ?? request.now
        var job = try job(fields, request, executor: id)
        let isBare = request.api.meets(.testJobsAreBare)
        if isBare { job.executorID = id }
        let past = age.map { (isBare ? request.now : executionTime) - $0 }
        job.dateCreated = past ?? request.now
        let quirks = request.api.quirks
        let json =
            try isBare
            ? JobEcho(of: fields.value("job") ?? [:], quirks).json(job, lastExecution: past)
            : job.json(quirks, lastExecution: past)
        let payload = Payload(quirks: quirks).single(
            job: json, lastRun: executionTime, as: fields.writtenDate("executionTime")?.text, lastOutcome: nil)
        let invocation = Invocation(
            executorID: id, executorType: executor.type, payload: payload, retryMax: job.retryMax)
        return try call(executor, invocation, request)
    }

    /// A scripted or simulated outcome is returned at once. Otherwise the response waits for the webhook's result.
    private static func call(
        _ executor: StoredExecutor, _ invocation: Invocation, _ request: Request
    ) throws -> any HandlerReturn {
        let api = request.api
        let step = try OutcomeScript.take(executor.id, of: api, request.db)
        if case .outcome(let outcome, _)? = step {
            return invocation.response(succeeded: outcome == .success, started: request.now, finished: request.now)
        }
        guard executor.type == .webhookURL, api.options.deliveries == .live else {
            return invocation.response(succeeded: true, started: request.now, finished: request.now)
        }
        let delivery = api.engine.withFaults(
            WebhookCall(executor: executor, api: api)
                .delivery(id: api.engine.deliveries.nextID(), body: invocation.payload))
        let started = request.now
        var webhook = PendingWebhook(delivery: delivery) { _, result in
            invocation.response(succeeded: result.succeeded, started: started, finished: started + result.took)
        }
        webhook.retryMax = invocation.retryMax
        return HandlerResult.webhook(webhook)
    }

    /// No body, or `null`, means all defaults: the Go client sends `null`.
    private static func body(_ request: Request) throws -> Fields {
        guard !request.call.body.isEmpty else { return try Fields(.null, structName: "TestInvocation") }
        return try request.fields("TestInvocation")
    }

    private static func age(_ fields: Fields) throws -> Span? {
        guard let text = try fields.text("age")?.trimmed, !text.isEmpty else { return nil }
        guard let age = Span(goDuration: text) else { throw Problem.invalidAge(text) }
        guard age >= .zero else { throw Problem.ageNotPositive }
        return age
    }

    /// Builds the request's job without storing it. By default it is active and its time zone is UTC.
    private static func job(_ fields: Fields, _ request: Request, executor: Int64) throws -> StoredJob {
        let json = fields.value("job") ?? [:]
        let given = try Fields(json, structName: "Job")
        let body = try JobBody(fields: given)
        let zone = Zone(identifier: body.timezone ?? "UTC") ?? .utc
        var values = JobValues(unchecked: body)
        values.executorID = body.executorID ?? executor
        values.startDate = try given.date("startDate", in: zone)
        values.endDate = try given.date("endDate", in: zone)
        values.timezone = body.timezone ?? "UTC"
        values.retryMax = body.retryMax ?? 0
        return StoredJob(
            id: try given.uint("id") ?? 0, accountID: try request.accountID, values: values, dateCreated: request.now)
    }
}

/// A test invocation before its outcome is known.
private struct Invocation: Sendable {
    let executorID: Int64
    let executorType: ExecutorType
    let payload: JSON
    let retryMax: Int64

    func response(succeeded: Bool, started: Instant, finished: Instant) -> HTTPResponse {
        var members: JSONObject = [
            "test": true, "executorId": .int(executorID), "executorType": .string(executorType.rawValue),
            "success": .bool(succeeded),
        ]
        if !succeeded { members.append("error", .string(Self.failure)) }
        members.append("startedAt", .string(started.rfc3339()))
        members.append("finishedAt", .string(finished.rfc3339()))
        members.append("durationMs", .int(max(0, (finished - started).milliseconds)))
        members.append("payload", payload)
        return .success(.object(members))
    }

    private static let failure =
        "executor reported the invocation as failed; inspect your endpoint and the server logs for details"
}
