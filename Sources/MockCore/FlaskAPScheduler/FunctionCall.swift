import CivilTime
import Scheduler0MockSecrets
import WireJSON

/// The behaviour of a stubbed function. The mock never runs a job's Python code.
/// Documented: product decisions, section 12.
struct FunctionBehaviour {
    enum Result: Equatable {
        case success
        /// The function raises an exception with this message.
        case raises(String)
        /// The function cannot be imported.
        case missing
    }

    let result: Result
    /// How long a call takes on the world's clock.
    let delay: Span
    /// Why a call fails, for logs and reports; nil if it succeeds.
    let failure: String?

    static let usual = FunctionBehaviour(result: .success, delay: .zero)

    private init(result: Result, delay: Span) {
        self.result = result
        self.delay = delay
        failure =
            switch result {
            case .success: nil
            case .raises(""): "its function raised an exception"
            case .raises(let message): "its function raised an exception: \(SecretWalk.masked(message))"
            case .missing: "its function could not be found"
            }
    }

    /// Reads a value of the control API's schema `FunctionBehaviour`, such as `{"result":"success","delay":"PT90S"}`.
    init(_ setting: ControlValues) {
        let result: Result =
            switch setting.text("result") {
            case "raises": .raises(setting.text("message") ?? "")
            case "missing": .missing
            default: .success
            }
        self.init(result: result, delay: setting.span("delay") ?? .zero)
    }

    var json: JSON {
        var object: JSONObject
        switch result {
        case .success: object = ["result": "success"]
        case .raises(let message): object = ["result": "raises", "message": .string(message)]
        case .missing: object = ["result": "missing"]
        }
        if delay > .zero { object["delay"] = .string(delay.iso8601) }
        return .object(object)
    }

    /// The stored stubs by function name.
    static func all(_ db: Database) throws -> [String: FunctionBehaviour] {
        let rows = try db.all("SELECT name, behaviour FROM flask_functions") { ($0[0] as String, $0[1] as String) }
        return try rows.reduce(into: [:]) { all, row in
            all[row.0] = FunctionBehaviour(ControlValues(try JSON.parse(row.1)))
        }
    }
}

/// One call of a function, for a job.
struct FunctionCall {
    let function: String
    let jobID: String
    /// The job's `args` and `kwargs` as JSON.
    let args: String
    let kwargs: String
    let at: Instant

    /// Logs the call and returns its stubbed result.
    func make(_ api: FlaskAPScheduler, _ db: Database) throws -> FunctionBehaviour.Result {
        let behaviour = api.behaviours[function] ?? .usual
        if api.behaviours[function] != nil { api.engine.setUps.use(.function(function)) }
        api.engine.note(.functionCall, function)
        let id = try db.insert(
            "INSERT INTO flask_calls (at, func, job_id, args, kwargs, ends_at, failed) VALUES (?, ?, ?, ?, ?, ?, ?)",
            [at, function, jobID, args, kwargs, at + behaviour.delay, behaviour.result != .success])
        try api.evictCalls(newest: id, db)
        if let failure = behaviour.failure {
            api.shared.failedRuns.add(job: .string(FlaskRuns.prefix + jobID), because: failure, at: at)
        }
        return behaviour.result
    }
}

extension FunctionBehaviour.Result {
    /// The error response of `POST /scheduler/jobs/{id}/run`, or nil if the function succeeds.
    func problem(of function: String) -> FlaskProblem? {
        switch self {
        case .success: nil
        case .raises(let message): .functionRaised(message)
        case .missing: .unknownFunction(function)
        }
    }
}
