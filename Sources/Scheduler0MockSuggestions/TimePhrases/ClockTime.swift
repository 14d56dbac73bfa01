import CivilTime

/// A time of day as it was said.
struct ClockTime: Hashable, Sendable {
    var hour: Int
    var minute: Int
    var second = 0
    var precision = TemporalPrecision.hour
    /// Whether neither am nor pm was said and the hour could be either.
    var isEitherHalf = false
    /// True for midnight, which is taken as the end of the named day.
    var isEndOfDay = false
    /// The error message, if the time is invalid.
    var problem: String?

    static let noon = ClockTime(hour: 12, minute: 0)
    static let midnight = ClockTime(hour: 0, minute: 0, isEndOfDay: true)

    /// Chooses am or pm from the part of the day ("8 in the evening"). Without one, 1 to 6 are pm and 7 to 11 are am.
    func settled(by part: DayPart?) -> ClockTime {
        guard isEitherHalf else { return self }
        var time = self
        switch part {
        case .afternoon, .evening, .night: if hour < 12 { time.hour += 12 }
        case .morning: break
        case .noon, .endOfDay, nil: if (1...6).contains(hour) { time.hour += 12 }
        }
        time.isEitherHalf = part == nil && (7...11).contains(hour)
        return time
    }

    /// "At 8", said after eight in the morning, is eight in the evening.
    func afternoonIfOver(_ now: CivilDateTime) -> ClockTime {
        guard isEitherHalf, (hour, minute) <= (now.hour, now.minute), (hour + 12, minute) > (now.hour, now.minute)
        else { return self }
        var time = self
        time.hour += 12
        return time
    }
}
