import WireJSON

/// What a Flask application configures for its scheduler, besides the time zone and the login.
package struct FlaskSettings: Sendable {
    package static let defaultPrefix = "/scheduler"
    /// The job store and the executor that every scheduler has.
    static let defaultAlias = "default"

    /// `SCHEDULER_API_PREFIX`.
    package var prefix = defaultPrefix
    private(set) var jobDefaults = FlaskJobDefaults()
    /// The keys of `SCHEDULER_JOBSTORES`, in their order.
    private var namedJobStores: [String] = []
    /// The keys of `SCHEDULER_EXECUTORS`.
    private var namedExecutors: [String] = []

    /// All job stores, in the order in which the library searches them. It adds `default` last, unless that is named.
    var jobStores: [String] {
        namedJobStores.contains(Self.defaultAlias) ? namedJobStores : namedJobStores + [Self.defaultAlias]
    }

    func hasExecutor(_ name: String) -> Bool { name == Self.defaultAlias || namedExecutors.contains(name) }

    /// The settings that are set.
    var json: JSONObject {
        var settings = JSONObject()
        if prefix != Self.defaultPrefix { settings["flaskPrefix"] = .string(prefix) }
        if !jobDefaults.named.isEmpty { settings["flaskJobDefaults"] = jobDefaults.json }
        if !namedJobStores.isEmpty { settings["flaskJobStores"] = .array(namedJobStores.map(JSON.string)) }
        if !namedExecutors.isEmpty { settings["flaskExecutors"] = .array(namedExecutors.map(JSON.string)) }
        return settings
    }

    mutating func apply(_ settings: ControlValues) throws(ControlError) {
        if let text = settings.text("flaskPrefix") {
            guard text.hasPrefix("/"), !text.hasSuffix("/") else {
                throw .body(
                    "flaskPrefix \"\(text)\" must start with a slash and not end with one",
                    hint: "for example /api/scheduler")
            }
            prefix = text
        }
        if let given = settings.json["flaskJobDefaults"]?.objectValue {
            jobDefaults = try FlaskJobDefaults(given)
        }
        func names(_ setting: String) -> [String]? { settings.json[setting]?.arrayValue?.compactMap(\.stringValue) }
        namedJobStores = names("flaskJobStores") ?? namedJobStores
        namedExecutors = names("flaskExecutors") ?? namedExecutors
    }
}

/// `SCHEDULER_JOB_DEFAULTS`: the options of a job that does not give its own.
struct FlaskJobDefaults: Equatable, Sendable {
    private static let names = ["misfireGraceTime", "maxInstances", "coalesce"]

    /// The defaults that the user gave, even if they are the library's own.
    private(set) var named = JSONObject()

    /// How many seconds late a run may begin, or null for no limit.
    var misfireGraceTime: JSON { named["misfireGraceTime"] ?? 1 }
    var maxInstances: JSON { named["maxInstances"] ?? 1 }
    var coalesce: Bool { named["coalesce"]?.boolValue ?? true }

    var json: JSON {
        ["misfireGraceTime": misfireGraceTime, "maxInstances": maxInstances, "coalesce": .bool(coalesce)]
    }
}

extension FlaskJobDefaults {
    /// The library's own spelling is accepted too, so that an application's configuration can be passed as it is.
    fileprivate init(_ given: JSONObject) throws(ControlError) {
        self.init()
        for (name, value) in given {
            let isPositive = (value.intValue ?? 0) > 0
            func wrong(_ expected: String) -> ControlError {
                .body("flaskJobDefaults.\(name) \(value.text) is not \(expected)")
            }
            switch name {
            case "misfireGraceTime", "misfire_grace_time":
                guard isPositive || value.isNull else { throw wrong("a positive whole number of seconds, or null") }
                named["misfireGraceTime"] = value
            case "maxInstances", "max_instances":
                guard isPositive else { throw wrong("a positive whole number") }
                named["maxInstances"] = value
            case "coalesce":
                guard value.boolValue != nil else { throw wrong("true or false") }
                named["coalesce"] = value
            default: throw .unknown("member", "flaskJobDefaults.\(name)", nearestTo: name, known: Self.names)
            }
        }
    }
}

extension WorldOptions {

    /// The prefix that a world will have once it has loaded its seed.
    package var initialFlaskPrefix: String {
        guard chosenSettings["flaskPrefix"]?.stringValue == nil, case .document(let json, _) = seed else {
            return flask.prefix
        }
        return json["settings"]?["flaskPrefix"]?.stringValue ?? flask.prefix
    }
}
