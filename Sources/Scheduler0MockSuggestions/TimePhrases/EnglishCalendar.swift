internal import CivilTime

/// The words of English dates and times.
enum EnglishCalendar {
    /// 0 for Sunday to 6 for Saturday, also as people mistype them.
    static let weekdays = EnglishNames.weekdays.merging([
        "wendesday": 3, "wensday": 3, "thrusday": 4, "firday": 5, "tuseday": 2,
    ]) { $1 }

    static let months = EnglishNames.months.merging(["febuary": 2]) { $1 }

    static let tomorrows: Set<String> = ["tomorrow", "tmrw", "tmr", "tomorow", "tommorow", "tommorrow", "2moro"]

    static let numbers = EnglishNames.numbers.merging([
        "a": 1, "an": 1, "forty-five": 45, "couple": 2, "few": 3,
    ]) { $1 }

    static let ordinals = EnglishNames.ordinals.merging([
        "second": 2, "twenty-first": 21, "twenty-second": 22, "twenty-third": 23, "twenty-fourth": 24,
        "twenty-fifth": 25, "twenty-sixth": 26, "twenty-seventh": 27, "twenty-eighth": 28, "twenty-ninth": 29,
        "thirty-first": 31,
    ]) { $1 }

    enum Unit: Hashable, Sendable { case second, minute, hour, day, businessDay, week, month, year }

    static let units: [String: Unit] = [
        "second": .second, "seconds": .second, "sec": .second, "secs": .second, "minute": .minute, "minutes": .minute,
        "min": .minute, "mins": .minute, "hour": .hour, "hours": .hour, "hr": .hour, "hrs": .hour, "day": .day,
        "days": .day, "week": .week, "weeks": .week, "month": .month, "months": .month, "year": .year, "years": .year,
    ]

    static let dayParts: [String: DayPart] = [
        "morning": .morning, "afternoon": .afternoon, "evening": .evening, "night": .night, "lunchtime": .noon,
    ]

    /// Returns the zone for an abbreviation after a time. One that is also an English word must be capitalised, which
    /// rules out "at 12 eat something".
    static func zone(_ word: Word) -> String? {
        let isWordToo = ["art", "eat", "mt", "wat", "west", "wet"].contains(word.text)
        return isWordToo && !word.isCapitalised ? nil : EnglishNames.zones[word.text]
    }
}

/// A named part of a day.
enum DayPart: Hashable, Sendable {
    case morning, noon, afternoon, evening, night
    /// The end of the working day: the time at which deadlines end.
    case endOfDay

    /// The hour at which the part begins. It is nil for the end of the day, which comes from the request's options.
    var hour: Int? {
        switch self {
        case .morning: 9
        case .noon: 12
        case .afternoon: 14
        case .evening: 18
        case .night: 20
        case .endOfDay: nil
        }
    }

    /// The hour to use once `hour` has passed, as for "this afternoon" in a message sent at 15:00.
    var lastHour: Int? {
        switch self {
        case .morning: 12
        case .noon: 13
        case .afternoon: 17
        case .evening: 21
        case .night: 23
        case .endOfDay: nil
        }
    }
}
