/// Days of the year with a name of their own.
extension Reader {
    /// The longest name that stands at that place.
    func holiday(_ index: Int) -> (day: CalendarDay, next: Int)? {
        guard Self.holidayBeginnings.contains(word(index)) else { return nil }
        for next in stride(from: index + 4, to: index, by: -1) {
            let name = (index..<next).map { word($0) }.joined(separator: " ")
            if let day = Self.holidays[name] { return (day, next) }
        }
        return nil
    }

    private static let holidayBeginnings = Set(holidays.keys.map { $0.prefix { $0 != " " } }.map(String.init))

    private static let holidays = Dictionary(
        uniqueKeysWithValues: list.flatMap { names, day in names.map { ($0, day) } })

    private static func fixed(_ month: Int, _ day: Int) -> CalendarDay { CalendarDay(month: month, day: day) }
    private static func floating(_ holiday: FloatingHoliday) -> CalendarDay {
        CalendarDay(month: 0, day: 0, holiday: holiday)
    }

    /// Where countries differ, the day is that of the United States.
    private static let list: [([String], CalendarDay)] = [
        (["new year's day", "new years day", "new year's", "new years"], fixed(1, 1)),
        (["new year's eve", "new years eve", "nye"], fixed(12, 31)),
        (["christmas day", "christmas", "xmas day", "xmas"], fixed(12, 25)),
        (["christmas eve", "xmas eve"], fixed(12, 24)),
        (["boxing day"], fixed(12, 26)),
        (["halloween"], fixed(10, 31)),
        (["valentine's day", "valentines day", "valentine's", "valentines"], fixed(2, 14)),
        (["groundhog day"], fixed(2, 2)),
        (["leap day"], fixed(2, 29)),
        (["pi day"], fixed(3, 14)),
        (["saint patrick's day", "st patrick's day", "st patricks day"], fixed(3, 17)),
        (["april fools day", "april fool's day", "april fools' day", "april fools", "april fool's"], fixed(4, 1)),
        (["earth day"], fixed(4, 22)),
        (["may day"], fixed(5, 1)),
        (["cinco de mayo"], fixed(5, 5)),
        (["juneteenth"], fixed(6, 19)),
        (["independence day"], fixed(7, 4)),
        (["bastille day"], fixed(7, 14)),
        (["veterans day", "veteran's day"], fixed(11, 11)),
        (["guy fawkes night", "bonfire night"], fixed(11, 5)),
        (["women's day", "international women's day"], fixed(3, 8)),
        (["thanksgiving day", "thanksgiving"], floating(.behind(0, nth: 4, weekday: 4, month: 11))),
        (["black friday"], floating(.behind(1, nth: 4, weekday: 4, month: 11))),
        (["cyber monday"], floating(.behind(4, nth: 4, weekday: 4, month: 11))),
        (["easter sunday", "easter day", "easter"], floating(.easter(0))),
        (["easter monday"], floating(.easter(1))),
        (["good friday"], floating(.easter(-2))),
        (["mother's day", "mothers day"], floating(.behind(0, nth: 2, weekday: 0, month: 5))),
        (["father's day", "fathers day"], floating(.behind(0, nth: 3, weekday: 0, month: 6))),
        (["memorial day"], floating(.behind(0, nth: -1, weekday: 1, month: 5))),
        (["labor day"], floating(.behind(0, nth: 1, weekday: 1, month: 9))),
        (["columbus day"], floating(.behind(0, nth: 2, weekday: 1, month: 10))),
        (["mlk day", "martin luther king day"], floating(.behind(0, nth: 3, weekday: 1, month: 1))),
        (["presidents day", "president's day", "presidents' day"], floating(.behind(0, nth: 3, weekday: 1, month: 2))),
    ]
}
