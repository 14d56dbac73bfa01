private import CScheduler0Zones

/// The embedded IANA database. `Fixtures/zones/update.py` generates it and documents its format.
enum ZoneData {
    /// Returns a zone's transitions, yearly rule and abbreviations, all unparsed, or nil if the name is unknown.
    static func line(of name: String) -> (changes: Substring, rule: Substring, abbreviations: Substring)? {
        guard let place = places[name] else { return nil }
        let parts = String(decoding: text[place], as: UTF8.self).split(separator: "|", omittingEmptySubsequences: false)
        return (parts[1], parts[2], parts[3])
    }

    static var names: some Sequence<String> { places.keys }

    private static var text: UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(start: zones_text(), count: zones_text_length())
    }

    /// The byte range of each zone's line in the database, by name.
    private static let places: [String: Range<Int>] = {
        var places: [String: Range<Int>] = [:]
        places.reserveCapacity(640)
        for line in text.split(separator: UInt8(ascii: "\n")) where line.first != UInt8(ascii: "#") {
            for name in line.prefix(while: { $0 != UInt8(ascii: "|") }).split(separator: UInt8(ascii: " ")) {
                places[String(decoding: name, as: UTF8.self)] = line.startIndex..<line.endIndex
            }
        }
        return places
    }()
}

/// A recurring rule for daylight saving time, which begins at `start` and ends at `end` each year.
struct YearlyRule {
    private let standard: Int64
    private let daylight: Int64
    private let start: YearlyDate
    private let end: YearlyDate

    /// Returns nil for an empty string, which means that the zone has no daylight saving time.
    init?(_ text: Substring) {
        let parts = text.split(separator: " ")
        guard parts.count == 4, let standard = Int64(parts[0]), let daylight = Int64(parts[1]),
            let start = YearlyDate(parts[2]), let end = YearlyDate(parts[3])
        else { return nil }
        (self.standard, self.daylight, self.start, self.end) = (standard, daylight, start, end)
    }

    /// Returns the year's two transitions in chronological order.
    func changes(in year: Int) -> [(second: Int64, offset: Int64)] {
        let forward = (second: start.clockSeconds(in: year) - standard, offset: daylight)
        let back = (second: end.clockSeconds(in: year) - daylight, offset: standard)
        return forward.second < back.second ? [forward, back] : [back, forward]
    }
}

/// The date and time of a yearly transition. For example, `3.5.0/7200` is 02:00 on the last Sunday of March.
private struct YearlyDate {
    let month: Int
    /// Which occurrence of the weekday in the month, from 1 to 5. The value 5 means the last.
    let week: Int
    /// 0 for Sunday.
    let weekday: Int
    /// Seconds after local midnight. This may be negative, or more than a day.
    let second: Int64

    init?(_ text: Substring) {
        let numbers = text.split { $0 == "." || $0 == "/" }.compactMap { Int($0) }
        guard numbers.count == 4 else { return nil }
        (month, week, weekday, second) = (numbers[0], numbers[1], numbers[2], Int64(numbers[3]))
    }

    /// Returns the local time of the transition in that year, as seconds since 1970-01-01T00:00:00.
    func clockSeconds(in year: Int) -> Int64 {
        let first = CivilDate.daysSinceEpoch(year: year, month: month, day: 1)
        var day = (weekday - CivilDate.weekday(daysSinceEpoch: first) + 7) % 7 + (week - 1) * 7
        if day >= CivilDate.daysInMonth(month, year: year) { day -= 7 }
        return Int64(first + day) * 86_400 + second
    }
}
