/// A word, number, time, date or punctuation mark of a prompt.
struct Token: Hashable, Sendable {
    enum Kind: Hashable, Sendable {
        /// A word, in `text`.
        case word
        /// A whole number; `text` keeps how it was written (`0730`).
        case number(Int)
        /// A number with a fraction: 2.5 is 2500 thousandths. `text` keeps how it was written: `5.30` may be a time.
        case decimal(thousandths: Int)
        /// `1st`, `twenty-first`.
        case ordinal(Int)
        /// `9:30`, `9am`, `17h30`: certainly a time of day, perhaps an impossible one.
        case clock(WrittenClock)
        /// A date without spaces, such as `2026-02-20`. `3 Mar 2026` is three tokens, which the date rule parses.
        case date(year: Int, month: Int, day: Int)
        /// `2026-02-20T06:30:00Z`. Indirect, to keep tokens small.
        indirect case timestamp(WrittenTimestamp)
        /// A date such as `3/4` or `3/4/2026`. The date rule decides which number is the month.
        case slashed(Int, Int, year: Int?)
        /// A duration written without spaces: `1h30m`, `15min`.
        case amount([Amount])
        /// `:15`: a minute of any hour.
        case minuteMark(Int)
        /// A name of the IANA database, in `text` as it is spelled there.
        case zoneName
        /// A UTC offset after a time: `+02:00`, `-0500`.
        case offset(minutes: Int)
        /// `#general`
        case channel
        /// `anna@acme.com`
        case email
        /// `https://…`
        case link
        /// Quoted text, file names, identifiers, phone numbers, prices: never part of a schedule.
        case opaque
        /// `,` `;` `.` `?` and so on, in `text`.
        case mark
    }

    var kind: Kind
    /// Normalised, in lower case.
    var text: String
    /// The range of the prompt's UTF-8 bytes.
    var source: Range<Int>
    /// Whether the token follows white space or starts the prompt.
    var isSpaced: Bool
    /// Whether its first letter was a capital.
    var isCapitalised: Bool = false
    /// The original word, if a typo in it was corrected.
    var repairedFrom: String?
    /// The original word, if it has letters of another script.
    var foreignSpelling: String?

    var isClock: Bool { if case .clock = kind { true } else { false } }
    var isNumber: Bool { if case .number = kind { true } else { false } }

    /// Whether this is a hyphen attached to the previous token, as opposed to a dash after a space.
    var isHyphen: Bool { kind == .mark && text == "-" && !isSpaced }
}

/// A number of units of time.
struct Amount: Hashable, Sendable {
    var count: Int
    var unit: TimeUnit

    static let day = Amount(count: 1, unit: .day)

    /// "1 day", "90 minutes"
    var words: String { "\(count) \(unit.word)\(count == 1 ? "" : "s")" }

    /// Exact up to weeks; a month counts as 30 days.
    var seconds: Int {
        let days: [TimeUnit: Int] = [.week: 7, .month: 30, .quarter: 90, .year: 365]
        return count * [.second: 1, .minute: 60, .hour: 3600][unit, default: 86_400 * days[unit, default: 1]]
    }
}

/// A time of day as written, before it is known whether a morning or an evening is meant.
struct WrittenClock: Hashable, Sendable {
    enum Reading: Hashable, Sendable {
        /// The hour is unambiguous: it has am or pm, is in 24-hour form, or is a word such as "noon".
        case exact
        /// A time such as `3:15`, which could be am or pm, or be meant on the 24-hour clock.
        case asWritten
        /// An hour on a 12-hour clock face, as in `at 5`, which could be am or pm.
        case face
    }

    /// 0 to 23 once checked; more when the prompt says something impossible.
    var hour: Int
    var minute = 0
    var second = 0
    var reading = Reading.exact
    /// Whether am or pm was written (or noon, midnight).
    var hasMeridiem = false
    /// Whether it was written as 24:00.
    var endsDay = false
    /// The 6 of "at 6:10, remind me 30 minutes before", which decides the half of the day.
    var eventHour: Int?

    /// Whether it is 00:00, which unlike "midnight" begins its day.
    var beginsDay: Bool { minuteOfDay == 0 && !hasMeridiem && !endsDay }

    /// Minutes since midnight.
    var minuteOfDay: Int { hour * 60 + minute }

    /// Whether the time could be in either half of the day.
    var isAmbiguous: Bool { reading != .exact && (1...12).contains(hour) }
}

/// A date and time as in ISO 8601; the offset is nil where none is written.
struct WrittenTimestamp: Hashable, Sendable {
    var date: CalendarDay
    var clock: WrittenClock
    var offsetSeconds: Int?
}

/// Units people count time in.
enum TimeUnit: Comparable, Sendable {
    case second, minute, hour, day, week, month, quarter, year

    /// The length in months, or nil for a unit shorter than a month.
    var months: Int? { [.month: 1, .quarter: 3, .year: 12][self] }

    /// The unit's English name, in the singular.
    var word: String { "\(self)" }
}
