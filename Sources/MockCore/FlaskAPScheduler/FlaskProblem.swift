import WireJSON

/// An error response of this API, with the library's or Python's own message and a plainer hint for the log.
///
/// The library never returns 422 and rarely 400: any input that it does not expect gets a 500.
/// Observed: flask-apscheduler 2.
struct FlaskProblem: Error {
    let message: String
    let response: HTTPResponse

    /// The 500 for a job that is invalid.
    private init(_ message: String, plainly: String? = nil) {
        var response = FlaskProblem(message, status: 500).response
        response.notes.rejectsJob = true
        self.init(message, plainly: plainly, response)
    }

    private init(_ message: String, status: Int, plainly: String? = nil) {
        self.init(message, plainly: plainly, .flask(["error_message": .string(message)], status: status))
    }

    private init(_ message: String, plainly: String?, _ response: HTTPResponse) {
        self.message = message
        var response = response
        response.notes.hint = plainly ?? message
        self.response = response
    }
}

// MARK: Flask's own HTML error pages

extension FlaskProblem {
    static let noJSON = FlaskProblem(
        "Bad Request", plainly: "the body is not valid JSON",
        .page(
            400, "Bad Request", "The browser (or proxy) sent a request that this server could not understand.</p>"))
    static let unknownPath = FlaskProblem(
        "Not Found", plainly: "unknown scheduler path; trailing slashes are not accepted",
        .page(
            404, "Not Found",
            "The requested URL was not found on the server. If you entered the URL manually please check your spelling "
                + "and try again.</p>"))
    static func wrongMethod(allowed: [String]) -> FlaskProblem {
        let methods = allowed.joined(separator: ", ")
        return FlaskProblem(
            "Method Not Allowed", plainly: "the path takes \(methods) only",
            .page(
                405, "Method Not Allowed", headers: [("Allow", methods)],
                "The method is not allowed for the requested URL.</p>"))
    }
}

// MARK: The scheduler and its jobs

extension FlaskProblem {
    private static let realm = "Authentication Required"
    static let accessDenied = FlaskProblem(
        "Access Denied", plainly: "send the login of the setting flaskAuth with HTTP Basic authentication",
        HTTPResponse(
            status: 401,
            headers: [
                ("Content-Type", "text/html; charset=utf-8"),
                ("WWW-Authenticate", "Basic realm=\"\(realm)\""),
            ], body: .text("Access Denied")))
    static let alreadyRunning = FlaskProblem("Scheduler is already running", status: 400)
    static func notRunning(status: Int) -> FlaskProblem { FlaskProblem("Scheduler is not running", status: status) }
    static func shutdownBody(type: String) -> FlaskProblem {
        FlaskProblem(
            "'\(type)' object has no attribute 'get'", status: 500,
            plainly: "the body must be an object, such as {\"wait\": false}")
    }
    static func unknownJob(_ id: String) -> FlaskProblem { FlaskProblem("Job \(id) not found", status: 404) }
    static func jobExists(_ id: String) -> FlaskProblem { FlaskProblem("Job \(id) already exists.", status: 409) }
    /// Two jobs that were added while the scheduler was stopped have the same id.
    static func pendingJobExists(_ id: String) -> FlaskProblem {
        FlaskProblem(
            "'Job identifier (\(id)) conflicts with an existing job'",
            plainly: "two jobs \(id) were added while the scheduler was stopped: delete one")
    }
    static func unknownJobStore(_ name: String) -> FlaskProblem {
        FlaskProblem(
            "'No such job store: \(name)'", plainly: "the job store \"\(name)\" is not in the setting flaskJobStores")
    }
    static func functionRaised(_ message: String) -> FlaskProblem {
        FlaskProblem(message, status: 500, plainly: "the function is stubbed to raise an exception")
    }
}

// MARK: Bodies

extension FlaskProblem {
    static func noMapping(function: String, type: String) -> FlaskProblem {
        FlaskProblem(
            "flask_apscheduler.scheduler.APScheduler.\(function)() argument after ** must be a mapping, not \(type)",
            plainly: "the body must be an object")
    }
    static func missingArguments(_ names: [String]) -> FlaskProblem {
        FlaskProblem(
            "APScheduler.add_job() missing \(names.count) required positional argument\(names.count == 1 ? "" : "s"): "
                + names.map { "'\($0)'" }.joined(separator: " and "),
            plainly: "the body needs \(names.joined(separator: " and "))")
    }
    static let idInBody = FlaskProblem(
        "APScheduler.modify_job() got multiple values for argument 'id'",
        plainly: "the id of a job cannot be changed: leave it out of the body")
    static let idInTrigger = FlaskProblem("The job ID may not be changed")
    static let jobStoreInTrigger = FlaskProblem(
        "BaseScheduler.modify_job() got multiple values for argument 'jobstore'",
        plainly: "jobstore is not a parameter of a trigger")
    static func notModifiable(_ names: [String]) -> FlaskProblem {
        let names = names.joined(separator: ", ")
        return FlaskProblem(
            "The following are not modifiable attributes of Job: \(names)",
            plainly: "\(names): not a job field; send \"trigger\" together with its parameters")
    }
    static func trigger(_ problem: TriggerProblem) -> FlaskProblem {
        FlaskProblem(problem.message, plainly: problem.plainMessage)
    }
    /// PATCH accepts fewer trigger types than POST does.
    static func unsupportedTrigger(_ name: String) -> FlaskProblem {
        FlaskProblem(
            "Trigger \(name) is not supported.", plainly: "trigger must be \"date\", \"interval\" or \"cron\"")
    }
}

// MARK: Options

extension FlaskProblem {
    private static let wantedFunction = "func must be a string such as \"module:function\""
    private static let wantedMapping = "kwargs must be an object"

    static let idNotText = FlaskProblem("id must be a nonempty string")
    static let nameNotText = FlaskProblem("name must be a nonempty string")
    static let functionType = FlaskProblem(
        "func must be a callable or a textual reference to one", plainly: wantedFunction)
    static let invalidReference = FlaskProblem("Invalid reference", plainly: wantedFunction)
    static let emptyModuleName = FlaskProblem("Empty module name", plainly: wantedFunction)
    static func unknownFunction(_ name: String) -> FlaskProblem {
        FlaskProblem("Error resolving reference \(name): could not import module", status: 500)
    }
    static func notIterable(type: String) -> FlaskProblem {
        FlaskProblem("'\(type)' object is not iterable", plainly: "args must be a list, kwargs an object")
    }
    static func pairLength(index: Int, length: Int) -> FlaskProblem {
        FlaskProblem(
            "dictionary update sequence element #\(index) has length \(length); 2 is required", plainly: wantedMapping)
    }
    static func pairType(index: Int) -> FlaskProblem {
        FlaskProblem(
            "cannot convert dictionary update sequence element #\(index) to a sequence", plainly: wantedMapping)
    }
    static let argsNotIterable = FlaskProblem("args must be a non-string iterable")
    static let kwargsNotMapping = FlaskProblem("kwargs must be a dict-like object")
    static let graceTime = FlaskProblem("misfire_grace_time must be either None or a positive integer")
    static let maxInstances = FlaskProblem("max_instances must be a positive integer")
    static let executorType = FlaskProblem("executor must be a string")
}
