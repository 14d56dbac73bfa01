public import CivilTime
public import WireJSON

/// The options that a world is created with. The worlds of one server share them, except for their addresses.
public struct WorldOptions: Sendable {
    /// What a world holds before the first request.
    public enum Seed: Sendable, Equatable {
        /// The world that the Python SDK's samples assume, with project 123 and executor 456.
        case quickstart
        /// The System account and the operator's login only.
        case empty
        /// A parsed seed file. Error messages call it `name`.
        case document(JSON, name: String)

        /// Whether the seed loads in about a millisecond or less.
        package var isSmall: Bool {
            switch self {
            case .quickstart, .empty: true
            case .document(let json, _):
                (json.objectValue ?? [:]).reduce(0) { $0 + ($1.value.arrayValue?.count ?? 0) } <= 50
            }
        }
    }

    public enum ClockSetting: Sendable {
        case real
        case frozen(Instant)
    }

    package enum ClockOption: Sendable {
        case clock, now
    }

    public enum Deliveries: String, CaseIterable, Sendable {
        /// Webhooks are really sent.
        case live
        /// Every delivery succeeds without leaving the server.
        case simulated
    }

    /// Opens an AES-GCM box, or returns nil.
    package typealias Decryption = @Sendable (_ box: [UInt8], _ key: [UInt8]) -> [UInt8]?

    public var apiLevel = APILevel.v1_0 { didSet { assumesLevel = false } }
    /// Whether nobody has chosen the level. The routes under `/ai`, which only clients of level 1.2 call, then have 1.2.
    package var assumesLevel = true
    /// If this is nil, the default applies: see `profile`.
    package var chosenProfile: Profile?
    /// Quirks that are switched on or off by name, overriding the profile.
    public var quirks: [String: Bool] = [:]
    /// Whether the world gets the default profile of a test.
    package var isForTests = false
    public var operatorUsername = "username"
    public var operatorPassword = "password"
    public var seed = Seed.quickstart
    /// The file that `seed` was read from.
    package var seedPath: String?
    /// If this is nil, the real server's quota applies.
    package var executionQuota: ExecutionQuota?
    /// If this is nil, the real server's timeout applies.
    package var webhookTimeout: WebhookTimeout?
    /// The seed from which the world's keys, secrets, request IDs and random faults are derived.
    public var randomSeed: UInt64 = 0
    public var leaseTTL = Span.minutes(5)
    /// Whether the command line has set `leaseTTL`.
    package var isLeaseTTLChosen = false
    /// The setting `leaseTtl`, which overrides the server's `leaseTTL` in one world.
    var leaseTTLSetting: Span?
    /// The origin that receives all webhooks in place of their own, without a trailing slash.
    package var forwardTo: String?
    /// The path under `forwardTo` that receives the webhooks of the sample executor.
    package var forwardPath: String?
    /// The names of the faults that are on after any seed or state is loaded, unless that has one of the same name.
    package var faults: [String] = []
    /// The maximum number of events that one advance of the clock may run.
    public var maxEvents = 10_000_000
    /// Whether a response with a contract violation is replaced by a 500.
    public var strictContract = false
    public var clock = ClockSetting.real
    /// The command-line option that has set `clock`, if any.
    package var clockOption: ClockOption?
    public var deliveries = Deliveries.live
    /// The time zone of the Flask-APScheduler scheduler.
    public var flaskTimezone = Zone.utc
    /// The `user:password` that the Flask-APScheduler API requires; empty for no authentication.
    public var flaskAuth = ""
    package var flask = FlaskSettings()
    /// Host and port of this server, for the health check.
    public var address = "127.0.0.1:7070"
    /// Base URL of this world, for the built-in sinks: `http://127.0.0.1:7070`.
    public var baseURL = Self.usualBaseURL
    /// Where `serve` listens, and where the commands look for it, unless they are told otherwise.
    package static let usualBaseURL = "http://127.0.0.1:7070"
    /// The folder that `/cluster/backup` writes to.
    public var backupDirectory = "backups"
    /// Reads the secrets in a file of format 1. The server supplies it, so that a build need not compile swift-crypto
    /// before this module.
    package var decrypt: Decryption = { _, _ in nil }
    /// The settings that are merged with a seed's own when it is loaded.
    var layers = SettingsLayers()

    public init() {}
}

extension WorldOptions {
    /// The settings in effect, wherever they came from.
    var settingsJSON: JSON {
        let quirks = self.quirks.sorted { $0.key < $1.key }.map { (key: $0.key, value: JSON.bool($0.value)) }
        var settings: JSONObject = [
            "apiLevel": .string(apiLevel.rawValue), "profile": .string(profile.rawValue),
            "quirks": .object(JSONObject(quirks)), "deliveries": .string(deliveries.rawValue),
        ]
        if assumesLevel { settings["apiLevelIsAssumed"] = true }
        if isForTests { settings["forTests"] = true }
        if let executionQuota { settings["executionQuota"] = executionQuota.json }
        if let webhookTimeout { settings["webhookTimeout"] = .string(webhookTimeout.text) }
        if let leaseTTLSetting { settings["leaseTtl"] = .string(leaseTTLSetting.iso8601) }
        if flaskTimezone != .utc { settings["flaskTimezone"] = .string(flaskTimezone.identifier) }
        if !flaskAuth.isEmpty { settings["flaskAuth"] = .string(flaskAuth) }
        for (name, value) in flask.json { settings[name] = value }
        return .object(settings)
    }

    /// The settings of a saved state, which gets the default profile of the world that loads it.
    var savedSettings: JSON {
        var settings = settingsJSON.objectValue ?? [:]
        settings["profile"] = chosenProfile.map { .string($0.rawValue) }
        settings["forTests"] = .none
        return .object(settings)
    }

    /// Returns the options with the body of `PUT /__admin/settings` applied. Omitted settings keep their values.
    ///
    /// Documented: product decisions, section 5.
    func changed(by settings: ControlValues) throws(ControlError) -> WorldOptions {
        var options = self
        if let level = settings.text("apiLevel").flatMap(APILevel.init(rawValue:)) {
            options.apiLevel = level
            options.assumesLevel = settings.json["apiLevelIsAssumed"] == true
        }
        if let name = settings.text("profile") { options.chosenProfile = Profile(rawValue: name) }
        options.isForTests = settings.json["forTests"]?.boolValue ?? isForTests
        options.deliveries = settings.text("deliveries").flatMap(Deliveries.init(rawValue:)) ?? deliveries
        options.executionQuota = settings.json["executionQuota"].flatMap(ExecutionQuota.init) ?? executionQuota
        if let text = settings.text("webhookTimeout") {
            guard let timeout = WebhookTimeout(text) else {
                throw ControlError.body("webhookTimeout \"\(text)\" is not \(WebhookTimeout.expected)")
            }
            options.webhookTimeout = timeout
        }
        if let text = settings.text("leaseTtl") {
            guard let span = settings.span("leaseTtl"), span > .zero else {
                throw ControlError.body("leaseTtl \"\(text)\" is not a positive duration, such as 90s or 2h")
            }
            options.leaseTTLSetting = span
        }
        if let name = settings.text("flaskTimezone") {
            guard let zone = Zone(identifier: name) else {
                throw ControlError.body(
                    "flaskTimezone \"\(name)\" is not a time zone", hint: "use an IANA name such as Asia/Shanghai")
            }
            options.flaskTimezone = zone
        }
        options.flaskAuth = settings.text("flaskAuth") ?? flaskAuth
        guard options.flaskAuth.isEmpty || options.flaskAuth.contains(":") else {
            throw ControlError.body("flaskAuth has no colon", hint: "use USER:PASSWORD, or \"\" for no authentication")
        }
        try options.flask.apply(settings)
        guard let switches = settings.json["quirks"] else { return options }
        guard let object = switches.objectValue else { throw ControlError.body("quirks is not an object") }
        for (name, value) in object {
            guard Quirk(name: name) != nil else {
                throw ControlError.body(
                    "unknown quirk \"\(name)\"", hint: "scheduler0-mock differences lists them")
            }
            if value.isNull { continue }
            guard let value = value.boolValue else { throw ControlError.body("quirks.\(name) is not true or false") }
            options.quirks[name] = value
        }
        return options
    }
}

// swift-format-ignore: AlwaysUseLowerCamelCase
/// Which contract the prompt endpoint and the credential's secret follow.
public enum APILevel: String, CaseIterable, Sendable {
    case v1_0 = "1.0"
    case v1_2 = "1.2"
}
