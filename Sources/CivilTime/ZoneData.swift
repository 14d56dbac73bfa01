private import CScheduler0Zones

/// The IANA database as it is compiled in; `Fixtures/zones/update.py` writes it and says how a line is read.
enum ZoneData {
    /// The two parts of a zone's line after its names: changes and yearly rule. Nil unless there is exactly that name.
    static func line(of name: String) -> (changes: Substring, rule: Substring)? {
        guard let place = places[name] else { return nil }
        let parts = String(decoding: text[place], as: UTF8.self).split(separator: "|", omittingEmptySubsequences: false)
        return (parts[1], parts[2])
    }

    static var names: some Sequence<String> { places.keys }

    private static var text: UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(start: zones_text(), count: zones_text_length())
    }

    /// Where the line of each name stands.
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

/// How a zone's clocks are changed every year: from standard time at `start`, back to it at `end`.
struct YearlyRule {
    private let standard: Int64
    private let daylight: Int64
    private let start: YearlyDate
    private let end: YearlyDate

    /// Nil for an empty text: the clocks stay as they are.
    init?(_ text: Substring) {
        let parts = text.split(separator: " ")
        guard parts.count == 4, let standard = Int64(parts[0]), let daylight = Int64(parts[1]),
            let start = YearlyDate(parts[2]), let end = YearlyDate(parts[3])
        else { return nil }
        (self.standard, self.daylight, self.start, self.end) = (standard, daylight, start, end)
    }

    /// The two changes of a year, in their order.
    func changes(in year: Int) -> [(second: Int64, offset: Int64)] {
        let there = (second: start.clockSeconds(in: year) - standard, offset: daylight)
        let back = (second: end.clockSeconds(in: year) - daylight, offset: standard)
        return there.second < back.second ? [there, back] : [back, there]
    }
}

/// Such as the last Sunday of March at two: `3.5.0/7200`.
private struct YearlyDate {
    let month: Int
    /// 1 to 5, 5 being the last there is.
    let week: Int
    /// 0 for Sunday.
    let weekday: Int
    /// May lie outside the day.
    let second: Int64

    init?(_ text: Substring) {
        let numbers = text.split { $0 == "." || $0 == "/" }.compactMap { Int($0) }
        guard numbers.count == 4 else { return nil }
        (month, week, weekday, second) = (numbers[0], numbers[1], numbers[2], Int64(numbers[3]))
    }

    /// What the clocks show then, as seconds since the first of 1970.
    func clockSeconds(in year: Int) -> Int64 {
        let first = CivilDate.daysSinceEpoch(year: year, month: month, day: 1)
        var day = (weekday - CivilDate.weekday(daysSinceEpoch: first) + 7) % 7 + (week - 1) * 7
        if day >= CivilDate.daysInMonth(month, year: year) { day -= 7 }
        return Int64(first + day) * 86_400 + second
    }
}
