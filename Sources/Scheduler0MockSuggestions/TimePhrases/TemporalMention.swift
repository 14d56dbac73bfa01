import CivilTime

/// How precisely a time was given. The raw values appear in the response.
enum TemporalPrecision: String, Hashable, Sendable {
    case second = "SECOND"
    case minute = "MINUTE"
    case hour = "HOUR"
    case day = "DAY"
    case week = "WEEK"
    case month = "MONTH"
    case year = "YEAR"
}

/// A time phrase in a message.
struct TemporalMention: Hashable, Sendable {
    enum Value: Hashable, Sendable {
        /// A day without a time. The request's options supply the time.
        case day(CivilDate, TemporalPrecision)
        /// The end of the working day.
        case endOfDay(CivilDate)
        case clock(CivilDateTime, TemporalPrecision)
        /// A duration after the time of the message.
        case elapsed(Span, TemporalPrecision)
        /// "Later", without a day or time.
        case later
        /// A time in the past. It is parsed only so that "last Friday" is not mistaken for the coming Friday.
        case past
        /// An invalid date or time.
        case impossible(reason: String)
    }

    /// The positions of the phrase's words, including its preposition.
    let words: Range<Int>
    let value: Value
    /// Whether the phrase is a deadline: "by Friday", "before noon".
    let isLimit: Bool
    /// The zone said with it ("3pm UTC"), if any.
    let zoneIdentifier: String?
}
