import CivilTime
import HTTPSyntax
import WireJSON

/// `/prompt`, `/ai/prompt` and their `classify`. Documented: README, AI-Powered Job Creation; product decisions, Prompt.
/// Read in source: server-behaviour 10.1, 10.2.
enum Prompts {
    /// The operation of `POST /prompt`, the only prompt endpoint that clients of level 1.0 use.
    static let oldOperation = "createJobConfigurations"

    static let handlers: [String: Handler] = [
        oldOperation: { try generate($0, isOldPath: true) },
        "createJobsFromPrompt": { try generate($0, isOldPath: false) }, "classifyPrompt": classify,
    ]

    private static func generate(_ request: Request, isOldPath: Bool) throws -> HTTPResponse {
        let body = try PromptBody(try request.fields("PromptRequest"))
        var pipeline = try PromptPipeline(request)
        switch try pipeline.run(body) {
        case .refused(let response): return response
        case .answered(let jobs, let classified):
            let asList = isOldPath && request.apiLevel == .v1_0
            if asList { request.api.quirkState.note(jobs) }
            if asList, !request.call.isFromContractSuite { request.api.shared.hints.append(levelHint) }
            var response = HTTPResponse.success(
                asList ? pipeline.list(jobs, body) : pipeline.object(jobs, classified, body))
            response.notes.riskyPrompt = pipeline.riskyPrompt(classified)
            response.notes.isBeyondTheDocument = request.api.prompts.answer(to: body.prompt) != nil
            return response
        }
    }

    /// The mock cannot choose the level itself, because both SDK versions send the same request.
    /// Documented: sdk-behaviour 7.2.
    private static let levelHint =
        "POST /prompt returned a list, as Python 1.0.0 expects; Python 1.2.0 needs --api-level 1.2"

    private static func classify(_ request: Request) throws -> HTTPResponse {
        let fields = try request.fields("ClassifyRequest")
        let prompt = try fields.string("prompt") ?? ""
        let locale = try fields.string("locale") ?? ""
        let passes = "the real server's classifier accepts a blank prompt"
        if prompt.isEmpty { throw Problem.promptRequired }
        if prompt.trimmed.isEmpty,
            !request.api.meets(.blankPromptsPass, at: "/prompt", passes)
        {
            throw Problem.promptRequired
        }
        guard locale.isEmpty || locale.lowercased().hasPrefix("en") else {
            throw Problem.localeUnsupported(locale, feature: "intent classification")
        }
        let quota = try AIQuota(.classify, account: request.accountID, request)
        try quota.check(request)
        if request.fault(.classifier) != nil { throw Problem.classifierDown }
        let classified =
            switch request.api.prompts.outcome(prompt, timezone: "UTC", in: request.api.engine) {
            case .jobs(_, let scripted), .refused(let scripted): scripted
            case nil: PromptEngine.classified(prompt)
            }
        try PromptLog.add(
            PromptLog.Entry(kind: .classify, prompt: prompt, output: classified.json.text, status: "success"), request)
        return .success(["classification": classified.json])
    }
}
