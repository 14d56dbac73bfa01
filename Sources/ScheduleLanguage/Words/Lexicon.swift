internal import CivilTime

/// The meanings of single words in a schedule. To add a synonym, put it in the table of its kind.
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

    static let units = [String: TimeUnit](names: [
        "second|seconds|sec|secs": .second, "minute|minutes|min|mins": .minute, "hour|hours|hr|hrs": .hour,
        "day|days": .day, "week|weeks|wk|wks": .week, "month|months|mth|mths": .month, "quarter|quarters": .quarter,
        "year|years|yr|yrs": .year,
    ])

    static let multiples = [String: (Int, TimeUnit)](names: [
        "fortnight|fortnights": (2, .week), "decade|decades": (10, .year), "century|centuries": (100, .year),
    ])

    private static let suffixes: [String: TimeUnit] = [
        "s": .second, "m": .minute, "h": .hour, "d": .day, "w": .week, "mo": .month, "mos": .month, "y": .year,
    ]

    static let periodEnds: [String: TimeUnit] = ["eow": .week, "eom": .month, "eoq": .quarter, "eoy": .year]
    static let numbers = EnglishNames.numbers.merging(["zero": 0, "fourty": 40, "dozen": 12]) { $1 }

    static let dayParts = [String: DayPart](names: [
        "morning|mornings": .morning, "afternoon|afternoons|daytime|arvo|arvos": .afternoon,
        "evening|evenings|eve": .evening, "night|nights|nite|nighttime": .night,
    ])

    private static let clockWords = [String: Int](names: ["noon|midday|noontime|noonday|lunchtime": 12, "midnight": 0])

    private static let frequencies = [String: (count: Int, unit: TimeUnit)](names: [
        "minutely": (1, .minute), "hourly": (1, .hour), "halfhourly": (30, .minute), "quarterhourly": (15, .minute),
        "bihourly": (2, .hour), "daily|everyday": (1, .day), "weekly": (1, .week), "biweekly|fortnightly": (2, .week),
        "triweekly": (3, .week), "monthly": (1, .month), "trimonthly": (3, .month), "quarterly": (1, .quarter),
        "semiannually|semiannual|semiyearly|biannually|biannual|halfyearly": (6, .month),
        "yearly|annually|annual": (1, .year), "biennially|biennial|biyearly": (2, .year),
    ])
}

/// A part of the day that people name instead of an hour. The raw value is its default hour.
///
/// Documented: schedule-language 3 for the morning (the default time, 09:00); the rest is common usage.
enum DayPart: Int, Sendable {
    case morning = 9
    case afternoon = 15
    case evening = 18
    case night = 21
}
