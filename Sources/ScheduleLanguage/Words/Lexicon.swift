internal import CivilTime

/// What single words mean in a schedule. Every table is one rule; add a word where its family stands.
enum Lexicon {
    /// 0 for Sunday to 6 for Saturday, and whether the word is a plural ("Mondays").
    static func weekday(_ word: String) -> (day: Int, isPlural: Bool)? {
        if let day = weekdays[word] { return (day, false) }
        if word.hasSuffix("s"), let day = weekdays[String(word.dropLast())] { return (day, true) }
        return nil
    }

    /// 1 to 12.
    static func month(_ word: String) -> Int? { EnglishNames.months[word] }

    /// Units as they may follow digits without a space.
    static func unitSuffix(_ word: String) -> TimeUnit? { suffixes[word] ?? units[word] }

    static func ordinal(_ word: String) -> Int? { EnglishNames.ordinals[word] }

    /// Noon, midnight and their like.
    static func clockWord(_ word: String) -> WrittenClock? {
        clockWords[word].map { WrittenClock(hour: $0, hasMeridiem: true) }
    }

    /// Adverbs and adjectives of frequency: "daily", "hourly", "fortnightly".
    static func frequency(_ word: String) -> Amount? { frequencies[word].map(Amount.init) }

    private static let weekdays = EnglishNames.weekdays.merging(EnglishNames.weekdayAbbreviations) { day, _ in day }

    static let units: [String: TimeUnit] = [
        "second": .second, "seconds": .second, "sec": .second, "secs": .second, "minute": .minute, "minutes": .minute,
        "min": .minute, "mins": .minute, "hour": .hour, "hours": .hour, "hr": .hour, "hrs": .hour, "day": .day,
        "days": .day, "week": .week, "weeks": .week, "wk": .week, "wks": .week, "month": .month, "months": .month,
        "mth": .month, "mths": .month, "quarter": .quarter, "quarters": .quarter, "year": .year, "years": .year,
        "yr": .year, "yrs": .year,
    ]

    static let multiples: [String: (Int, TimeUnit)] = [
        "fortnight": (2, .week), "fortnights": (2, .week), "decade": (10, .year), "decades": (10, .year),
        "century": (100, .year), "centuries": (100, .year),
    ]

    private static let suffixes: [String: TimeUnit] = [
        "s": .second, "m": .minute, "h": .hour, "d": .day, "w": .week, "mo": .month, "mos": .month, "y": .year,
    ]

    static let numbers = EnglishNames.numbers.merging(["zero": 0, "fourty": 40, "dozen": 12]) { $1 }

    static let dayParts: [String: DayPart] = [
        "morning": .morning, "mornings": .morning, "afternoon": .afternoon, "afternoons": .afternoon,
        "evening": .evening, "evenings": .evening, "eve": .evening, "night": .night, "nights": .night, "nite": .night,
        "nighttime": .night, "daytime": .afternoon, "arvo": .afternoon, "arvos": .afternoon,
    ]

    private static let clockWords: [String: Int] = [
        "noon": 12, "midday": 12, "noontime": 12, "noonday": 12, "lunchtime": 12, "midnight": 0,
    ]

    private static let frequencies: [String: (count: Int, unit: TimeUnit)] = [
        "minutely": (1, .minute), "hourly": (1, .hour), "halfhourly": (30, .minute), "quarterhourly": (15, .minute),
        "bihourly": (2, .hour), "daily": (1, .day), "everyday": (1, .day), "weekly": (1, .week), "biweekly": (2, .week),
        "fortnightly": (2, .week), "monthly": (1, .month), "quarterly": (1, .quarter), "semiannually": (6, .month),
        "semiannual": (6, .month), "semiyearly": (6, .month), "biannually": (6, .month), "biannual": (6, .month),
        "halfyearly": (6, .month), "yearly": (1, .year), "annually": (1, .year), "annual": (1, .year),
        "biennially": (2, .year), "biennial": (2, .year), "biyearly": (2, .year), "triweekly": (3, .week),
        "trimonthly": (3, .month),
    ]
}

/// A stretch of the day that people name instead of an hour. The raw value is the hour assumed when none is said.
///
/// Documented: schedule-language 3 for the morning (the default time, 09:00); the rest is common usage.
enum DayPart: Int, Sendable {
    case morning = 9
    case afternoon = 15
    case evening = 18
    case night = 21
}
