public import CivilTime

/// A prompt, with the allowed values of its jobs' fields and the current time and zone.
public struct ScheduleRequest: Sendable {
    /// The prompt as written; more than 160 bytes are refused.
    public var prompt: String
    /// Allowed values; an empty list allows all.
    public var purposes: [String]
    public var events: [String]
    public var recipients: [String]
    public var channels: [String]
    /// The zone that times without a zone are in.
    public var zone: Zone
    public var now: Instant
    /// Whether `metadata` shall say which words were read as what.
    public var explain: Bool

    public init(
        prompt: String, purposes: [String] = [], events: [String] = [], recipients: [String] = [],
        channels: [String] = [],
        zone: Zone = .utc, now: Instant, explain: Bool = false
    ) {
        self.prompt = prompt
        self.purposes = purposes
        self.events = events
        self.recipients = recipients
        self.channels = channels
        self.zone = zone
        self.now = now
        self.explain = explain
    }

    /// The longest prompt that the real server accepts, in UTF-8 bytes.
    public static let maximumPromptBytes = 160

    var today: CivilDate { zone.civil(at: now).date }

    /// The request's zone by those of its abbreviations that usually stand for another time, such as MST in Phoenix.
    /// GMT is UTC even in London.
    var ownZones: [String: String] {
        let year = [0, 120, 240].map { now + .days($0) }
        return year.reduce(into: [:]) { zones, instant in
            let name = zone.abbreviation(at: instant).lowercased()
            guard let usual = ZoneNames.abbreviations[name].flatMap(Zone.init(identifier:)), usual != .utc else {
                return
            }
            if year.map(usual.offsetSeconds) != year.map(zone.offsetSeconds) { zones[name] = zone.identifier }
        }
    }
}
