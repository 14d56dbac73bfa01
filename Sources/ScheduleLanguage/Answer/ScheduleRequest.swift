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
    /// This is false only in the replay of a recording of version 0.7.0 or earlier.
    package var relatesBounds = true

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
}
