import CivilTime
import Scheduler0MockSuggestions
import WireJSON

/// `/suggestions/analyze`, `/ai/suggestions/analyze` and `/ai/suggestions/time`. Read in source: server-behaviour 10.4, 10.5.
enum Suggestion {
    static let handlers: [String: Handler] = ["analyzeSuggestions": analyzeConversation, "suggestSendTimes": sendTimes]

    /// Counts against the quota of classifications.
    private static func analyzeConversation(_ request: Request) throws -> HTTPResponse {
        let json = try request.json()
        let number = try request.api.engine.lastID(of: "prompt_requests", request.db) + 1
        let quota = try AIQuota(.classify, account: request.accountID, request)
        switch analyze(json, now: request.now, requestNumber: UInt64(max(0, number))) {
        case .failure(let problem): throw Problem.analysis(problem)
        case .success(let result):
            try quota.check(request)
            if request.fault(.classifier) != nil { throw Problem.classifierDown }
            try PromptLog.add(
                PromptLog.Entry(kind: .classify, prompt: "", output: "", status: "success"), request)
            return .success(result)
        }
    }

    /// This endpoint uses neither quota nor credits.
    private static func sendTimes(_ request: Request) throws -> HTTPResponse {
        let json = try request.json()
        let number = try request.api.raftIndex(request.db)
        let requestID = "req_" + request.api.identifiers.requestID(number)
        let api = request.api
        let outcome = suggestSendTimes(json, now: request.now, requestID: requestID) { pointer in
            api.meets(.strictTimeWindows, at: pointer, "the real server ignores all or part of this window")
        }
        switch outcome {
        case .failure(let problem): throw Problem.sendTime(problem)
        case .success(let result): return .success(result)
        }
    }
}
