import CivilTime
import HTTPSyntax
import OpenAPIContract
import WireJSON

/// Processes a prompt: checks its size, the monthly quota and the balance, classifies it, generates its jobs and
/// charges one token.
///
/// Documented: product decisions, Prompt (order; a rejected prompt costs nothing).
/// Read in source: server-behaviour 10.1.
struct PromptPipeline {
    enum Result {
        /// The classification is nil if the classifier is down or the prompt's locale is not English.
        case answered(jobs: [GeneratedJob], PromptEngine.Classified?)
        case refused(HTTPResponse)
    }

    /// A generated job configuration and its size as JSON.
    /// The size is kept so that counting tokens need not serialise the job again.
    struct GeneratedJob {
        let json: JSON
        let bytes: Int
    }

    let request: Request
    let quota: AIQuota
    /// The first model handles the prompt, and the others are its fallbacks.
    private var models: ArraySlice<AIModel>

    init(_ request: Request) throws {
        self.request = request
        quota = try AIQuota(.prompt, account: request.accountID, request)
        models = try AIModel.all(of: request.accountID, request.db)[...]
    }

    mutating func run(_ body: PromptBody) throws -> Result {
        let problem = sizeProblem(of: body)
        if let problem, !comesLast(problem) { throw problem }
        try quota.check(request)
        let isBroke = try isPlatforms && PlatformCredits(ofAccount: request.accountID, request).balance == 0
        let errorResponse = "the account has no platform AI credits left: the real server returns 402"
        if isBroke, request.api.meets(.platformModelsCost, errorResponse) {
            throw Problem.creditsExhausted
        }
        let costs = !request.has(.promptsCostNoToken)
        if request.fault(.credits) != nil { throw Problem.creditsExhausted }
        if try tokens() <= 0 {
            let message = "a prompt costs no token on the real server"
            _ = isBroke || request.api.meets(.promptsCostNoToken, message)
            if costs { throw try Problem.tokensExhausted(account: request.accountID) }
        }
        if let problem { throw problem }
        // If the classifier is down, the prompt is accepted unclassified. Read in source: server-behaviour 10.1, row 8.
        let classifies = body.isEnglish && request.fault(.classifier) == nil
        let engine = PromptEngine(classifiesFirst: classifies && classifiesFirst)
        let explain = request.call.header("X-Mock-Explain") == "1"
        let scripted = request.api.prompts.outcome(body.prompt, timezone: body.timezone, in: request.api.engine)
        switch try scripted ?? engine.generate(body, now: now(), explain: explain) {
        case .refused(let classified):
            // Read in source: server-behaviour 10.6.
            try PromptLog.add(
                PromptLog.Entry(
                    kind: .prompt, prompt: body.prompt, output: classified.reason, status: "skipped_intent",
                    error: "intent=\(classified.decision)"), request)
            return .refused(skipped(classified))
        case .jobs(let jobs, let classified):
            if classifies, scripted == nil { reportSkippedClassifier(body) }
            if costs { try takeToken() }
            if let errorResponse = try failure(body) { return .refused(errorResponse) }
            let texts = jobs.map(\.text)
            try log(body, texts)
            let written = zip(jobs, texts).map { GeneratedJob(json: $0, bytes: $1.utf8.count) }
            return .answered(jobs: written, classifies ? classified : nil)
        }
    }

    /// Applies the fault `models-fail`. Models are tried in order, so this returns an error only if all of them fail.
    /// Read in source: server-behaviour 10.1, row 10; 14, row 47.
    private mutating func failure(_ body: PromptBody) throws -> HTTPResponse? {
        guard let fault = request.fault(.models) else { return nil }
        let failed = models.prefix(fault.models ?? models.count)
        if failed.count < models.count {
            models = models.dropFirst(failed.count)
            return nil
        }
        let errors = failed.map { "\($0.provider): \($0.model) did not respond" }.joined(separator: "; ")
        let message = "all prompt executors failed: \(errors)"
        try PromptLog.add(
            PromptLog.Entry(
                kind: .prompt, prompt: body.prompt, provider: provider, model: model, output: "", status: "failed",
                error: message), request)
        return .failure(.string(message), status: 500)
    }

    private var classifiesFirst: Bool {
        let isUnderAI = request.operation.id != Prompts.oldOperation
        return request.apiLevel == .v1_2 || isUnderAI && request.assumesLevel
    }

    private var isPlatforms: Bool { models.first?.provider == "platform" }
    /// The provider that responses and the log name. Observed: observed 9 (F8).
    private var provider: String {
        isPlatforms && request.api.meets(.platformIsBedrock) ? "bedrock" : models.first?.provider ?? ""
    }
    private var model: String { models.first?.model ?? "" }

    // MARK: Sizes

    /// The documented size limits differ from the real server's, and quirks decide which apply.
    private func sizeProblem(of body: PromptBody) -> Problem? {
        let api = request.api
        if body.prompt.trimmed.isEmpty {
            let message = "the real server returns 500 for a blank prompt"
            return api.meets(.blankPromptsPass, at: "/prompt", message)
                ? .promptBlank : .promptRequired
        }
        let (inMock, onRealServer) = (body.sizeProblem(inBytes: false), body.sizeProblem(inBytes: true))
        if inMock == onRealServer { return inMock }
        let message =
            onRealServer.map { "the real server counts bytes: \($0.message)" } ?? "the real server accepts this size"
        return api.meets(.promptLimitsInBytes, message)
            ? onRealServer : inMock
    }

    /// Whether the quota and the balance are checked before this size error is returned.
    private func comesLast(_ problem: Problem) -> Bool {
        if quota.remaining == 0 {
            let message = "the real server checks the quota first and returns 429"
            request.api.meets(.promptSizesLast, message)
        }
        return request.has(.promptSizesLast)
    }

    /// Reports a difference if the mock's classifier, which level 1.0 skips, would have rejected the prompt. Only clients
    /// of level 1.2 use the routes under `/ai`, and at that level the classifier runs first.
    private func reportSkippedClassifier(_ body: PromptBody) {
        guard !classifiesFirst, request.operation.id != Prompts.oldOperation else { return }
        let classified = PromptEngine.classified(body.prompt)
        guard classified.decision != "allow" else { return }
        request.api.differences.note(
            Difference(
                name: Difference.apiLevel, pointer: "/prompt",
                sentence: "the real server classifies the prompt first and may return 422: \(classified.reason)",
                instead: "Use --api-level 1.2, which every client of this route needs."))
    }

    /// Returns the time in the request's `X-Mock-Now` header, or else the world's time.
    private func now() throws -> Instant {
        guard let text = request.call.header("X-Mock-Now") else { return request.now }
        guard let instant = Instant(rfc3339: text) else { throw Problem.queryInvalid("X-Mock-Now (expected RFC3339)") }
        return instant
    }

    private func tokens() throws -> Int64 {
        try request.db.count("SELECT tokens FROM accounts WHERE id = ?", [request.accountID])
    }

    private func takeToken() throws {
        request.api.quirkState.tokenSpenders.insert(try request.accountID)
        try request.db.run(
            "UPDATE accounts SET tokens = tokens - 1 WHERE id = ? AND tokens > 0", [request.accountID])
    }

    /// Read in source: server-behaviour 10.1, row 8.
    private func skipped(_ classified: PromptEngine.Classified) -> HTTPResponse {
        let message = "prompt skipped (\(classified.decision)): \(classified.reason)"
        var response = HTTPResponse.failure(
            ["message": .string(message), "classification": classified.json], status: 422)
        response.notes.hint = classified.hint
        return response
    }

    /// The logged output is the JSON of the response's `providers`, built from the jobs that are already serialised.
    private func log(_ body: PromptBody, _ jobs: [String]) throws {
        let list = "[\(jobs.joined(separator: ","))]"
        let (input, output) = (tokenCount(bytes: body.prompt.utf8.count), tokenCount(bytes: list.utf8.count))
        let text = """
            [{"provider":\(JSON.string(provider).text),"model":\(JSON.string(model).text),"jobs":\(list),\
            "inputTokens":\(input),"outputTokens":\(output),"totalTokens":\(input + output),"durationMs":0}]
            """
        let row = try PromptLog.add(
            PromptLog.Entry(
                kind: .prompt, prompt: body.prompt, provider: provider, model: model, output: text,
                inputTokens: input, outputTokens: output, status: "success"), request)
        guard isPlatforms else { return }
        var credits = try PlatformCredits(ofAccount: request.accountID, request)
        try credits.pay(input: input, output: output, model: model, promptRequest: row)
    }

    /// Estimates one token for every four bytes.
    private func tokenCount(bytes: Int) -> Int64 { Int64((bytes + 3) / 4) }

    // MARK: Shapes of the response (product decisions, Prompt response)

    /// Each element has the fields of both a job configuration and a provider's result, because the README of SDK 1.0.0
    /// and that SDK's tests expect different shapes.
    func list(_ jobs: [GeneratedJob], _ body: PromptBody) -> JSON {
        .array(
            jobs.map { job in
                var object = job.json.objectValue ?? JSONObject()
                for member in result([job], body) { object.append(member.key, member.value) }
                return .object(object)
            })
    }

    func object(_ jobs: [GeneratedJob], _ classified: PromptEngine.Classified?, _ body: PromptBody) -> JSON {
        var members: JSONObject = ["providers": [.object(result(jobs, body))]]
        if let classified { members.append("classification", classified.json) }
        return .object(members)
    }

    /// `durationMs` is always 0, so that the same request gets the same response.
    private func result(_ jobs: [GeneratedJob], _ body: PromptBody) -> JSONObject {
        let input = tokenCount(bytes: body.prompt.utf8.count)
        // The array adds two brackets, and a comma between jobs.
        let output = tokenCount(bytes: jobs.reduce(0) { $0 + $1.bytes } + max(jobs.count, 1) + 1)
        return [
            "provider": .string(provider), "model": .string(model), "jobs": .array(jobs.map(\.json)),
            "inputTokens": .int(input), "outputTokens": .int(output), "totalTokens": .int(input + output),
            "durationMs": 0,
        ]
    }

    /// The prompt, if the user should be warned that the real server may refuse it.
    func riskyPrompt(_ classified: PromptEngine.Classified?) -> String? {
        classified?.isRisky == true && !request.call.isFromContractSuite ? classified?.text : nil
    }

    var providerAndModel: (JSON, JSON) { (.string(provider), .string(model)) }
}
