/// A word, number, time, date or mark of a prompt.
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
        /// `2026-02-20`, `3 Mar 2026` is not one: the months rule reads that.
        case date(year: Int, month: Int, day: Int)
        /// `2026-02-20T06:30:00Z`. Indirect, to keep tokens small.
        indirect case timestamp(WrittenTimestamp)
        /// `3/4`, `3/4/2026`: day and month in an order still to be told.
        case slashed(Int, Int, year: Int?)
        /// `1h30m`, `15min`: an amount of time written together.
        case amount([Amount])
        /// `:15`: a minute of any hour.
        case minuteMark(Int)
        /// A name of the IANA database, in `text` as it is spelled there.
        case zoneName
        /// `+02:00`, `-0500` behind a time: the offset from UTC.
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
    /// Whether white space stands before it.
    var isSpaced: Bool
    /// Whether its first letter was a capital.
    var isCapitalised: Bool = false
    /// What was written, where a spelling slip was repaired.
    var repairedFrom: String?

    var isClock: Bool { if case .clock = kind { true } else { false } }
    var isNumber: Bool { if case .number = kind { true } else { false } }

    /// Whether it joins the words around it.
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
        /// With am or pm, in 24 hour form, or a word such as noon.
        case exact
        /// `3:15`: as it stands unless something else says afternoon.
        case asWritten
        /// `at 5`: needs am or pm.
        case face
    }

    /// 0 to 23 once checked; more when the prompt says something impossible.
    var hour: Int
    var minute = 0
    var second = 0
    var reading = Reading.exact
    /// Whether am or pm was written (or noon, midnight).
    var hasMeridiem = false

    /// Minutes since midnight.
    var minuteOfDay: Int { hour * 60 + minute }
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

    /// Months, or nil for what is shorter than one.
    var months: Int? { [.month: 1, .quarter: 3, .year: 12][self] }

    /// The English word for one.
    var word: String { "\(self)" }
}
