import APSchedulerTriggers
import CivilTime
import OpenAPIContract
import WireJSON

/// The Flask-APScheduler API of one world. It holds the scheduler's state, and registers its jobs with the engine.
final class FlaskAPScheduler {
    /// Observed: flask-apscheduler 12.
    enum State: String, CaseIterable {
        case running, paused, stopped
    }

    let engine: Engine
    let shared: SharedState
    var quirks: Set<Quirk> { shared.quirks }
    var differences: Differences { shared.differences }
    var identifiers: Identifiers { shared.identifiers }
    /// The zone of new triggers that name none.
    var zone = Zone.utc
    /// The `user:password` that requests must send; empty for no authentication.
    var login = ""
    var settings = FlaskSettings()
    private(set) var state = State.running
    /// Whether the scheduler has ever been shut down. After that, the real one calls functions only for manual runs.
    private(set) var hasStopped = false
    /// The stubbed behaviour of functions, by name.
    var behaviours: [String: FunctionBehaviour] = [:]
    private var triggers: [String: Trigger] = [:]

    private static let maximumTriggers = 10_000

    init(engine: Engine, shared: SharedState) {
        self.engine = engine
        self.shared = shared
        engine.add { [unowned self] db in FlaskRuns(api: self, db: db) }
    }

    /// The scheduler's state in a state document.
    var overview: JSON { ["state": .string(state.rawValue), "hasStopped": .bool(hasStopped)] }

    /// Puts the scheduler into the state that `overview` describes.
    func restore(_ setting: ControlValues, _ db: Database) throws {
        if setting.flag("hasStopped") { try enter(.stopped, db) }
        try enter(setting.text("state").flatMap(State.init(rawValue:)) ?? .running, db)
    }

    /// Reloads cached state from the database.
    func reload(_ db: Database) throws {
        state = try engine.value("flask_state", db).flatMap(State.init(rawValue:)) ?? .running
        hasStopped = try engine.value("flask_has_stopped", db) != nil
        behaviours = try FunctionBehaviour.all(db)
    }

    func enter(_ state: State, _ db: Database) throws {
        try engine.keep("flask_state", state.rawValue, db)
        self.state = state
        guard state == .stopped, !hasStopped else { return }
        try engine.keep("flask_has_stopped", "1", db)
        hasStopped = true
    }

    /// Whether due jobs call their functions.
    var callsFunctions: Bool {
        !hasStopped
            || !differences.meets(.schedulerNeverRecovers) {
                "the real scheduler calls no functions after it has been shut down"
            }
    }

    /// Parses and caches a stored job's trigger. Returns nil if the stored value is invalid.
    func trigger(_ text: String) -> Trigger? {
        if let known = triggers[text] { return known }
        guard let stored = (try? JSON.parse(text))?.objectValue, let trigger = try? Trigger(stored: stored) else {
            return nil
        }
        if triggers.count >= Self.maximumTriggers { triggers.removeAll() }
        triggers[text] = trigger
        return trigger
    }

    /// The fraction of its trigger's jitter that a run gets. It is derived from the random seed, so it is repeatable.
    func chance(of job: String, at microseconds: Int64) -> Double { identifiers.chance("jitter|\(job)", microseconds) }

    // MARK: Requests

    /// This API's OpenAPI document. Loading it fails if an operation has no handler.
    static let document = Result {
        let document = try OpenAPIDocument(try JSON.parse(Embedded.flask))
        for operation in document.operations where handlers[operation.id] == nil {
            throw WorldError.noHandler(operation: operation.id)
        }
        return document
    }

    typealias Handler = @Sendable (FlaskRequest) throws -> HTTPResponse

    static let handlers: [String: Handler] = FlaskScheduler.handlers
        .merging(FlaskJobs.handlers) { first, _ in first }

    /// Handles a request whose path begins with `/scheduler`. If a handler throws, its writes are rolled back.
    func serve(_ request: APIRequest) -> HandlerResult {
        do {
            return .response(try route(request))
        } catch let problem as FlaskProblem {
            var response = problem.response
            response.operation = request.operation
            return .response(response)
        } catch {
            // The transaction was rolled back, so the scheduler's state in memory must be reloaded.
            do { try engine.store.access(reload) } catch {
                engine.failures.append("cannot reload the scheduler's state: \(error)")
            }
            let message = (error as? DatabaseError)?.storageProblem ?? "internal error: \(type(of: error))"
            let body: JSON = ["error_message": .string(message)]
            return engine.result(ofFailure: error, .flask(body, status: 500))
        }
    }

    private func route(_ request: APIRequest) throws -> HTTPResponse {
        let call = request.call
        switch request.match {
        case .unknownPath: return FlaskProblem.unknownPath.response
        case .methodNotAllowed(let allowed): return Self.refuse(call, allowed: allowed)
        case .operation(let operation, let parameters):
            let id = parameters["id"] ?? ""
            // Flask treats even a percent-encoded slash as a path separator, so such an ID matches no route.
            guard !id.contains("/"), let handler = Self.handlers[operation.id] else {
                return FlaskProblem.unknownPath.response
            }
            guard login.isEmpty || FlaskLogin.matches(call.header("Authorization"), login) else {
                throw FlaskProblem.accessDenied
            }
            var response = try engine.store.access { db in
                try engine.transaction(db) {
                    try handler(FlaskRequest(api: self, db: db, id: id, body: request.json))
                }
            }
            response.operation = operation
            return response
        }
    }

    /// Every path also supports OPTIONS, and HEAD if it supports GET. Observed: flask-apscheduler 2.
    private static func refuse(_ call: HTTPRequest, allowed: [String]) -> HTTPResponse {
        let methods = (allowed + (allowed.contains("GET") ? ["HEAD"] : []) + ["OPTIONS"]).sorted()
        guard call.method == "OPTIONS" else { return FlaskProblem.wrongMethod(allowed: methods).response }
        return HTTPResponse(
            status: 200, headers: HTTPResponse.html + [("Allow", methods.joined(separator: ", "))], body: .empty)
    }
}

/// The input of a Flask-APScheduler handler.
struct FlaskRequest {
    let api: FlaskAPScheduler
    let db: Database
    /// The job ID in the path, or an empty string if the path has none.
    let id: String
    /// This is nil if the body is missing or is not JSON.
    let body: JSON?

    var now: Instant { api.engine.clock.now }
    /// Microseconds since the epoch.
    var nowMicroseconds: Int64 { now.milliseconds * 1000 }

    /// The body as the arguments of one of the library's functions.
    func arguments(of function: String) throws(FlaskProblem) -> JSONObject {
        guard let json = body else { throw .noJSON }
        guard let object = json.objectValue else { throw .noMapping(function: function, type: json.pythonType) }
        return object
    }

    /// - Parameter store: The only job store to search. By default all are searched.
    func job(in store: String? = nil) throws -> FlaskJob {
        guard let job = try planner.find(id, in: store) else { throw FlaskProblem.unknownJob(id) }
        return job
    }
}

// MARK: Responses

extension HTTPResponse {
    static let html: Headers = [("Content-Type", "text/html; charset=utf-8")]

    static func flask(_ json: JSON, status: Int = 200) -> HTTPResponse {
        HTTPResponse(
            status: status, headers: [("Content-Type", "application/json")], body: .text(PythonJSON.text(json)))
    }

    /// A 204, which Flask sends with an HTML content type.
    static let flaskDone = HTTPResponse(status: 204, headers: html, body: .empty)

    /// An HTML error or redirect page in the format of Flask's server. Observed: flask-apscheduler 1.
    static func page(_ status: Int, _ title: String, headers: Headers = [], _ text: String)
        -> HTTPResponse
    {
        let heading = status < 400 ? title : "\(status) \(title)"
        let body = "<!doctype html>\n<html lang=en>\n<title>\(heading)</title>\n<h1>\(title)</h1>\n<p>\(text)\n"
        return HTTPResponse(status: status, headers: html + headers, body: .text(body))
    }

    /// The redirect that Flask returns for a path with doubled slashes. Observed: flask-apscheduler 2.
    package static func flaskRedirect(to url: String) -> HTTPResponse {
        page(
            308, "Redirecting...", headers: [("Location", url)],
            "You should be redirected automatically to the target URL: <a href=\"\(url)\">\(url)</a>. "
                + "If not, click the link.")
    }
}
