import Foundation

@testable import SweepPlanner

/// Builds runs from a short notation, so that a table can show a whole trace in one line.
///
/// Each word is a call: `create`, `list`, `task`, `delete`, `update` or `report` by the application, or `advance`,
/// `jobs` or `requests` of the control API. A `!` marks the call that met the fault, `=503` gives its status, `@test`
/// its caller, `^` puts it inside a webhook, and `+1+2` gives a request other contents, such as the rows of a report.
enum Script {
    private static let routes: [Substring: (operation: String, route: String)] = [
        "create": ("createJobs", "POST /jobs"), "list": ("listJobs", "GET /jobs"),
        "task": ("getAsyncTask", "GET /async-tasks/{id}"), "delete": ("deleteJob", "DELETE /jobs/{id}"),
        "update": ("updateJob", "PUT /jobs/{id}"), "report": ("reportLocalExecutions", "POST /executions"),
    ]
    private static let effects: [Substring: Trace.Request.Effect] = [
        "advance": .runsJobs, "jobs": .readsWorld, "requests": .readsRequests,
    ]

    static let catalogue = FaultCatalogue(
        ["status", "reset", "slow", "stall"].map { .init(name: $0, operations: Set(routes.values.map(\.operation))) }
            + [
                .init(name: "task-fails", operations: ["createJobs"]), .init(name: "missed-run", operations: nil),
                .init(name: "task-unfinished", operations: ["getAsyncTask"]),
                .init(name: "webhook-early", operations: ["createJobs"]),
            ], quirks: [.init(name: "quirk", summary: "", remedy: "", isReported: true)])

    static func trace(_ script: String, _ change: (inout Trace) -> Void = { _ in }) -> Trace {
        var trace = Trace()
        trace.isApplied = true
        trace.calls = script.split(separator: " ").map(call)
        let jobs = ["POST /jobs", "DELETE /jobs/{id}"].map(trace.carriedOut)
        trace.jobCount = 1 + jobs[0] - jobs[1]
        change(&trace)
        return trace
    }

    /// - Parameter steps: As JSON. A command has none.
    static func run(_ trace: Trace, _ variant: String = "", fails: Bool = false, steps: String? = "[]") throws
        -> TestRun
    {
        var run = TestRun(variant: variant, worlds: [trace], failure: fails ? .init(kind: .test, message: "no") : nil)
        run.steps = try steps.map { try decoded($0) }
        return run
    }

    static func decoded<Value: Decodable>(_ json: String) throws -> Value {
        try JSONDecoder().decode(Value.self, from: Data(json.replacing("'", with: "\"").utf8))
    }

    private static func call(_ word: Substring) -> Trace.Request {
        let name = word.prefix(while: \.isLetter)
        let rows = word.matches(of: /\+(\d)/).compactMap { Int($0.1) }
        var call = Trace.Request(
            operation: routes[name]?.operation ?? String(name), route: routes[name]?.route,
            caller: word.firstMatch(of: /@([\w.:]+)/).map { String($0.1) })
        call.effect = effects[name]
        call.status = word.firstMatch(of: /=(\d+)/).flatMap { Int($0.1) } ?? 200
        call.isFaulted = word.contains("!")
        call.isInWebhook = word.contains("^")
        call.digest = "\(name)\(rows)".hashValue
        call.reportedRows = name == "report" ? rows : nil
        return call
    }
}
