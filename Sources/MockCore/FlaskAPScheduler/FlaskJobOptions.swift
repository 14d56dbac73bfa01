import APSchedulerTriggers
import CivilTime
import WireJSON

/// Checks the options of a job that POST and PATCH have in common. Observed: flask-apscheduler 8.
enum FlaskJobOptions {
    static func misfireGraceTime(_ value: JSON) throws(FlaskProblem) -> JSON {
        guard value.isNull || value.isPositiveInteger else { throw .graceTime }
        return value
    }

    static func maxInstances(_ value: JSON) throws(FlaskProblem) -> JSON {
        guard value.isPositiveInteger else { throw .maxInstances }
        return value
    }

    static func executor(_ value: JSON) throws(FlaskProblem) -> String {
        guard let name = value.stringValue else { throw .executorType }
        return name
    }

    static func name(_ value: JSON) throws(FlaskProblem) -> String {
        guard let name = value.stringValue, !name.isEmpty, !name.utf8.contains(0) else { throw .nameNotText }
        return name
    }

    /// Functions are stubbed and never run, so any well-formed reference is valid unless its stub marks it as missing.
    static func function(_ value: JSON, _ api: FlaskAPScheduler) throws(FlaskProblem) -> String {
        guard let reference = value.stringValue, !reference.utf8.contains(0) else { throw .functionType }
        guard let colon = reference.firstIndex(of: ":") else { throw .invalidReference }
        guard colon != reference.startIndex else { throw .emptyModuleName }
        if api.behaviours[reference]?.result == .missing {
            api.engine.setUps.use(.function(reference))
            throw .unknownFunction(reference)
        }
        return reference
    }

    /// Parses `next_run_time`. Returns nil for null, which leaves the job paused.
    static func nextRun(_ value: JSON, in zone: Zone) throws(FlaskProblem) -> String? {
        do { return try TriggerParameters.date(value, name: "next_run_time", .zone(zone)).map { "\($0)" } } catch {
            throw .trigger(error)
        }
    }

    /// Moves the fields of `"trigger": {"type": "interval", "seconds": 30}` into the body, replacing those there.
    static func flattenTrigger(_ body: inout JSONObject) {
        guard let trigger = body["trigger"]?.objectValue else { return }
        body["trigger"] = trigger["type"] ?? "date"
        for member in trigger where member.key != "type" { body[member.key] = member.value }
    }

    /// Converts a trigger's free-form dates to the strict format, which the library does before it validates the job.
    static func readDates(_ body: JSONObject, today: CivilDate) throws(FlaskProblem) -> JSONObject {
        var body = body
        for name in TriggerParameters.dates {
            guard let text = body[name]?.stringValue else { continue }
            do { body[name] = .string(try LenientDateParser.canonical(text, today: today)) } catch {
                throw .trigger(error)
            }
        }
        return body
    }
}

/// The body of POST /scheduler/jobs. It is validated in the library's order, so that the same error is returned.
struct NewFlaskJob {
    private let request: FlaskRequest
    private var body: JSONObject

    private static let options = [
        "id", "func", "trigger", "args", "kwargs", "name", "misfire_grace_time", "coalesce", "max_instances",
        "next_run_time", "jobstore", "executor", "replace_existing",
    ]

    init(_ request: FlaskRequest) throws(FlaskProblem) {
        self.request = request
        body = try request.arguments(of: "add_job")
        let missing = ["id", "func"].filter { body[$0] == nil }
        guard missing.isEmpty else { throw .missingArguments(missing) }
        body = try FlaskJobOptions.readDates(body, today: Zone.utc.civil(at: request.now).date)
        if body["name"]?.isTruthy != true { body["name"] = body["id"] }
        FlaskJobOptions.flattenTrigger(&body)
    }

    func job(allowsNullFunction: Bool) throws(FlaskProblem) -> FlaskJob {
        let trigger = try trigger()
        let args = try positional(body["args"] ?? .null)
        let kwargs = try keywords(body["kwargs"] ?? .null)
        let id = try id()
        let reference = body["func"] ?? .null
        let function =
            allowsNullFunction && reference.isNull ? ":\(id)" : try FlaskJobOptions.function(reference, request.api)
        let defaults = request.api.settings.jobDefaults
        let defaultAlias = JSON.string(FlaskSettings.defaultAlias)
        var job = FlaskJob(
            id: id, name: try name(of: function), function: function, args: args, kwargs: kwargs,
            trigger: JSON.object(trigger).text, nextRun: nil,
            misfireGraceTime: try FlaskJobOptions.misfireGraceTime(
                body["misfire_grace_time"] ?? defaults.misfireGraceTime),
            maxInstances: try FlaskJobOptions.maxInstances(body["max_instances"] ?? defaults.maxInstances),
            coalesces: body["coalesce"]?.isTruthy ?? defaults.coalesce,
            executor: try FlaskJobOptions.executor(body["executor"] ?? defaultAlias),
            jobStore: (body["jobstore"] ?? defaultAlias).pythonText,
            replaces: body["replace_existing"]?.isTruthy ?? false, state: .pending)
        if let next = body["next_run_time"] {
            job.nextRun = try FlaskJobOptions.nextRun(next, in: request.api.zone)
            job.state = .planned
        } else if let jitter = trigger["jitter"], jitter.doubleValue == nil, jitter.boolValue == nil,
            jitter.isTruthy || trigger["type"] == "interval"
        {
            throw .trigger(.jitterType(jitter.pythonType))
        }
        return job
    }

    private func trigger() throws(FlaskProblem) -> JSONObject {
        let kind: TriggerParameters.Kind
        switch body["trigger"] ?? .null {
        case .null: kind = .date
        case .string("and"), .string("or"): throw .trigger(.combining)
        case .string(let name):
            guard let known = TriggerParameters.Kind(rawValue: name) else { throw .trigger(.unknownTrigger(name)) }
            kind = known
        case let other: throw .trigger(.triggerType(other.pythonType))
        }
        let parameters = JSONObject(body.members.filter { !Self.options.contains($0.key) })
        do {
            return try TriggerParameters(kind: kind, values: parameters)
                .defaulting(to: request.api.zone).canonical(now: request.nowMicroseconds)
        } catch { throw .trigger(error) }
    }

    /// If the ID is falsy in Python, one is generated.
    private func id() throws(FlaskProblem) -> String {
        let value = body["id"] ?? .null
        guard value.isTruthy else { return request.api.identifiers.jobID(request.api.engine.agenda.next()) }
        guard let id = value.stringValue, !id.utf8.contains(0) else { throw .idNotText }
        return id
    }

    /// The name defaults to the ID (see `init`), and to the function's name if the ID is null too.
    private func name(of function: String) throws(FlaskProblem) -> String {
        let name = body["name"] ?? .null
        return name.isNull ? String(function.drop { $0 != ":" }.dropFirst()) : try FlaskJobOptions.name(name)
    }

    /// Accepts any Python iterable, so a string gives its characters and an object its keys.
    private func positional(_ value: JSON) throws(FlaskProblem) -> JSON {
        switch value {
        case .null: []
        case .array: value
        case .string(let text): .array(text.map { .string(String($0)) })
        case .object(let object): .array(object.keys.map(JSON.string))
        default: throw .notIterable(type: value.pythonType)
        }
    }

    /// Accepts an object or a list of pairs, as Python's `dict` does.
    private func keywords(_ value: JSON) throws(FlaskProblem) -> JSON {
        let pairs: [JSON]
        switch value {
        case .null: return [:]
        case .object: return value
        case .array(let elements): pairs = elements
        case .string(let text): pairs = text.map { .string(String($0)) }
        default: throw .notIterable(type: value.pythonType)
        }
        var object = JSONObject()
        for (index, pair) in pairs.enumerated() {
            let parts = pair.arrayValue ?? pair.stringValue?.map { .string(String($0)) }
            guard let parts else { throw .pairType(index: index) }
            guard parts.count == 2 else { throw .pairLength(index: index, length: parts.count) }
            object[parts[0].pythonText] = parts[1]
        }
        return .object(object)
    }
}
