internal import CivilTime

/// A recurring schedule, before it is converted to cron expressions.
public struct Recurrence: Hashable, Sendable {
    public var minutes: MinutesOfDay
    public var days: DayPattern
    /// In the zone's local time; inclusive.
    var start: CivilDateTime?
    /// In the zone's local time; inclusive.
    var end: CivilDateTime?
    var runs: Int?
    /// How long the schedule lasts. Days and longer units count from the first run and exclude their end. Hours and
    /// minutes count from now.
    var lasting: Amount?
    /// The unit that the prompt named ("weekly"), for the recurrence field.
    var unit: TimeUnit?
}

/// One schedule of a prompt: repeating, or single instants.
enum Meaning: Hashable, Sendable {
    case recurring(Recurrence)
    case once([Instant])
}

/// An interpreted schedule with its zone, and notes on the assumptions that were made.
struct Schedule: Hashable, Sendable {
    var meaning: Meaning
    var zone: Zone
    var notes: [String] = []
    /// The prompt named no day of the week or month, so one was chosen.
    var isDayAssumed = false
}
