extension TestWorld {
    /// How a world is set up. What is nil comes from `exec` or a variable, or else has its default.
    public struct Options: Sendable {
        public var seed: Seed?
        /// Where the clock starts; by default 2026-01-01T00:00:00Z.
        public var now: Timestamp?
        public var clock: ClockMode?
        public var profile: Profile?
        /// The quirks that are switched on or off whatever the profile, by name.
        public var quirks: [String: Bool]
        public var apiLevel: APILevel?
        public var deliveries: Deliveries?
        /// The runs that an account has each month.
        public var executionQuota: Limit<Int>?
        /// How long a handler may take, in real time.
        public var webhookTimeout: Limit<Span>?
        /// How long a local executor counts as alive after a pull. Set it after `init`.
        public var leaseTTL: Span?
        /// The configuration of the Flask-APScheduler API. Set it after `init`.
        public var flask = FlaskOptions()
        public var faults: [Fault]
        /// Fails a test that violates the OpenAPI document or meets a difference from the real server.
        public var strict: Bool?
        /// The names of the differences that strict mode allows.
        public var acceptDifferences: [String]
        /// A variant of the sweep that the test always runs under.
        public var variant: String?
        /// The causes that a sweep accepts in this test.
        public var accept: [String]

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
        /// The `USER:PASSWORD` that requests must send.
        public var auth: String?
        /// An object such as `["misfireGraceTime": 3600, "maxInstances": 3, "coalesce": false]`.
        public var jobDefaults: JSON?
        /// The job stores besides `default`.
        public var jobStores: [String]?
        /// The executors besides `default`.
        public var executors: [String]?
    }

    public enum Seed: Sendable {
        /// The path of a JSON or YAML seed file.
        case file(String)
        case document(JSON)
    }

    /// Whose behaviour the mock follows where the API documentation and the real server disagree.
    public struct Profile: RawRepresentable, Hashable, Sendable {
        public static let documented = Profile(rawValue: "documented")
        public static let server = Profile(rawValue: "server")

        public let rawValue: String

        public init(rawValue: String) { self.rawValue = rawValue }
    }

    public enum ClockMode: String, Sendable { case frozen, ticking, real }

    // swift-format-ignore: AlwaysUseLowerCamelCase
    public enum APILevel: String, Sendable {
        case v1_0 = "1.0"
        case v1_2 = "1.2"
    }

    public enum Deliveries: String, Sendable { case live, simulated }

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
