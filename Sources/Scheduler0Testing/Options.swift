extension TestWorld {
    /// How a world is set up. What is nil comes from `exec` or a variable, or else has its default.
    public struct Options: Sendable {
        /// The data that the world begins with; by default the quickstart seed, with project 123 and executor 456.
        public var seed: Seed?
        /// Where the clock starts; by default 2026-01-01T00:00:00Z. A real clock ignores it.
        public var now: Timestamp?
        /// The default is `.frozen`, the only mode in which `advance` works.
        public var clock: ClockMode?
        /// The default is `.realistic`, or `.lenient` at API level 1.0.
        public var profile: Profile?
        /// The quirks that are switched on or off whatever the profile, by their names in
        /// `scheduler0-mock differences`.
        public var quirks: [String: Bool]
        /// The default is `.v1_2`.
        public var apiLevel: APILevel?
        /// The default is `.live`.
        public var deliveries: Deliveries?
        /// The runs that an account has each month; by default 1,000.
        public var executionQuota: Limit<Int>?
        /// How long a handler may take, in real time; by default 30 s. A limit can be at most a day.
        public var webhookTimeout: Limit<Span>?
        /// How long a local executor counts as alive after a pull, on the world's clock; by default 5 minutes. Set it
        /// after `init`.
        public var leaseTTL: Span?
        /// The configuration of the Flask-APScheduler API. Set it after `init`.
        public var flask = FlaskOptions()
        /// The faults that are on from the start, and again after ``TestWorld/reset()``.
        public var faults: [Fault]
        /// Fails a test that violates the OpenAPI document or meets a difference from the real server.
        ///
        /// It is off by default.
        public var strict: Bool?
        /// The names of the findings that do not fail the test.
        public var acceptDifferences: [String]
        /// A variant of the sweep that the test always runs under, such as `response-lost:createJobs`.
        public var variant: String?
        /// The causes that a sweep accepts in this test, such as `webhook-twice`.
        public var accept: [String]

        /// An option that is nil comes from `exec`, a variable or the seed. By default, the world has project 123 and
        /// executor 456, and is frozen at 2026-01-01T00:00:00Z.
        public init(
            seed: Seed? = nil, now: Timestamp? = nil, clock: ClockMode? = nil, profile: Profile? = nil,
            quirks: [String: Bool] = [:], apiLevel: APILevel? = nil, deliveries: Deliveries? = nil,
            executionQuota: Limit<Int>? = nil, webhookTimeout: Limit<Span>? = nil, faults: [Fault] = [],
            strict: Bool? = nil, acceptDifferences: [String] = [], variant: String? = nil, accept: [String] = []
        ) {
            self.seed = seed
            self.now = now
            self.clock = clock
            self.profile = profile
            self.quirks = quirks
            self.apiLevel = apiLevel
            self.deliveries = deliveries
            self.executionQuota = executionQuota
            self.webhookTimeout = webhookTimeout
            self.faults = faults
            self.strict = strict
            self.acceptDifferences = acceptDifferences
            self.variant = variant
            self.accept = accept
        }
    }

    /// What a Flask application configures for its scheduler.
    public struct FlaskOptions: Sendable {
        /// The API's path; by default `/scheduler`.
        public var prefix: String?
        /// An IANA name; by default UTC.
        public var timezone: String?
        /// The `USER:PASSWORD` that requests must send. By default they need none.
        public var auth: String?
        /// An object such as `["misfireGraceTime": 3600, "maxInstances": 3, "coalesce": false]`.
        ///
        /// By default, `misfireGraceTime` is 1 second, `maxInstances` is 1 and `coalesce` is true.
        public var jobDefaults: JSON?
        /// The job stores besides `default`.
        public var jobStores: [String]?
        /// The executors besides `default`.
        public var executors: [String]?
    }

    /// The data that a world begins with.
    public enum Seed: Sendable {
        /// The path of a JSON or YAML seed file. A relative path starts at the working directory.
        case file(String)
        /// The contents of a seed file, such as `["extends": "full"]`.
        case document(JSON)
    }

    /// Whose behaviour the mock follows where the API documentation and the real server disagree.
    public struct Profile: RawRepresentable, Hashable, Sendable {
        /// Accepts what the API documentation shows, and follows the real server where that is silent.
        public static let lenient = Profile(rawValue: "lenient")
        /// Also reproduces production's refusals and races.
        public static let realistic = Profile(rawValue: "realistic")
        /// Follows the API documentation, and reports where the real server would differ.
        public static let documented = Profile(rawValue: "documented")
        /// Imitates the real server's quirks, except for a few that only warn.
        public static let server = Profile(rawValue: "server")

        public let rawValue: String

        public init(rawValue: String) { self.rawValue = rawValue }
    }

    /// A `frozen` clock moves only when the test moves it. A `ticking` one runs at normal speed from ``Options/now``,
    /// and a `real` one shows the system's time.
    public enum ClockMode: String, Sendable { case frozen, ticking, real }

    // swift-format-ignore: AlwaysUseLowerCamelCase
    /// Selects the responses of the few endpoints on which the official SDKs disagree.
    public enum APILevel: String, Sendable {
        /// Suits the Python SDK 1.0.0 and the Go SDK 1.4.
        case v1_0 = "1.0"
        /// Suits the Python SDK 1.2.0, the Go SDK 2 and the Node SDK 1.2.
        case v1_2 = "1.2"
    }

    /// With `live`, webhooks are sent. With `simulated`, none is sent and the attempts succeed.
    public enum Deliveries: String, Sendable { case live, simulated }

    /// The value of ``Options/executionQuota`` or ``Options/webhookTimeout``.
    public enum Limit<Value: Sendable>: Sendable {
        case atMost(Value)
        case unlimited

        fileprivate func json(_ write: (Value) -> JSON, unlimited: JSON) -> JSON {
            if case .atMost(let value) = self { write(value) } else { unlimited }
        }
    }
}

extension TestWorld.Options {
    /// The `options` of `PUT test`.
    var json: JSON {
        let switches = JSONObject(quirks.sorted { $0.key < $1.key }.map { ($0.key, .bool($0.value)) })
        return .fields([
            "now": now.map { .string($0.text) },
            "clock": clock.map { .string($0.rawValue) },
            "profile": profile.map { .string($0.rawValue) },
            "quirks": quirks.isEmpty ? .none : .object(switches),
            "apiLevel": apiLevel.map { .string($0.rawValue) },
            "deliveries": deliveries.map { .string($0.rawValue) },
            "executionQuota": executionQuota?.json(JSON.number, unlimited: "unlimited"),
            "webhookTimeout": webhookTimeout?.json(JSON.duration, unlimited: "none"),
            "leaseTtl": leaseTTL.map(JSON.duration),
            "flaskPrefix": flask.prefix.map(JSON.string),
            "flaskTimezone": flask.timezone.map(JSON.string),
            "flaskAuth": flask.auth.map(JSON.string),
            "flaskJobDefaults": flask.jobDefaults,
            "flaskJobStores": flask.jobStores.map(JSON.strings),
            "flaskExecutors": flask.executors.map(JSON.strings),
            "faults": .object(faultsByName),
            "strict": strict.map(JSON.bool),
            "acceptDifferences": .strings(acceptDifferences),
            "variant": variant.map(JSON.string),
            "accept": .strings(accept),
        ])
    }

    /// A fault that is listed twice needs a second name, or it would replace the first.
    private var faultsByName: JSONObject {
        var named = JSONObject()
        for fault in faults {
            let unique = named.keys.contains(fault.name) ? fault.named("\(fault.name)-\(named.count + 1)") : fault
            named.append(unique.name, .object(unique.parameters))
        }
        return named
    }
}
