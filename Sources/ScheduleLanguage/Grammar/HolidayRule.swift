/// Holidays and other named days of the year.
extension Reader {
    /// Parses the longest holiday name that starts at `index`.
    func holiday(_ index: Int) -> (day: CalendarDay, next: Int)? {
        // "valentine's" and "valentines" are the same.
        func plain(_ index: Int) -> String {
            word(index).utf8.contains(UInt8(ascii: "'")) ? word(index).filter { $0 != "'" } : word(index)
        }
        guard Self.holidayBeginnings.contains(plain(index)) else { return nil }
        for next in stride(from: index + 4, to: index, by: -1) where isWord(next - 1) {
            let name = (index..<next).filter { !isMark($0, ".") || word($0 - 1) != "st" }.map(plain).joined(
                separator: " ")
            if let day = Self.holidays[name] { return (day, next) }
        }
        return nil
    }

    private static let holidayBeginnings = Set(holidays.keys.map { $0.prefix { $0 != " " } }.map(String.init))

    private static func fixed(_ month: Int, _ day: Int) -> CalendarDay { CalendarDay(month: month, day: day) }
    private static func floating(_ holiday: FloatingHoliday) -> CalendarDay {
        CalendarDay(month: 0, day: 0, holiday: holiday)
    }

    /// Where countries differ, the day is that of the United States.
    private static let holidays = [String: CalendarDay](names: [
        "new years day|new years|new year day": fixed(1, 1),
        "new years eve|nye|new year eve": fixed(12, 31),
        "christmas day|christmas|xmas day|xmas": fixed(12, 25),
        "christmas eve|xmas eve": fixed(12, 24),
        "boxing day|st stephens day": fixed(12, 26),
        "halloween": fixed(10, 31),
        "valentines day|valentines|valentine day": fixed(2, 14),
        "groundhog day": fixed(2, 2),
        "leap day": fixed(2, 29),
        "pi day": fixed(3, 14),
        "saint patricks day|st patricks day": fixed(3, 17),
        "april fools day|april fools": fixed(4, 1),
        "earth day": fixed(4, 22),
        "may day": fixed(5, 1),
        "cinco de mayo": fixed(5, 5),
        "juneteenth|juneteenth national independence day": fixed(6, 19),
        "independence day": fixed(7, 4),
        "bastille day": fixed(7, 14),
        "veterans day|remembrance day|armistice day": fixed(11, 11),
        "guy fawkes night|guy fawkes day|bonfire night": fixed(11, 5),
        "womens day|international womens day": fixed(3, 8),
        "thanksgiving day|thanksgiving": floating(.behind(0, nth: 4, weekday: 4, month: 11)),
        "black friday": floating(.behind(1, nth: 4, weekday: 4, month: 11)),
        "cyber monday": floating(.behind(4, nth: 4, weekday: 4, month: 11)),
        "easter sunday|easter day|easter": floating(.easter(0)),
        "easter monday|easter mon": floating(.easter(1)), "shrove tuesday|pancake day": floating(.easter(-47)),
        "good friday": floating(.easter(-2)), "palm sunday": floating(.easter(-7)),
        "mothers day": floating(.behind(0, nth: 2, weekday: 0, month: 5)),
        "fathers day": floating(.behind(0, nth: 3, weekday: 0, month: 6)),
        "memorial day": floating(.behind(0, nth: -1, weekday: 1, month: 5)),
        "labor day|labour day": floating(.behind(0, nth: 1, weekday: 1, month: 9)),
        "columbus day|canadian thanksgiving|canadian thanksgiving day": floating(
            .behind(0, nth: 2, weekday: 1, month: 10)),
        "mlk day|martin luther king day": floating(.behind(0, nth: 3, weekday: 1, month: 1)),
        "presidents day|washingtons birthday": floating(.behind(0, nth: 3, weekday: 1, month: 2)),
    ])
}
