/// Minutes, hours, days and months that are selected by their numbers.
extension Reader {
    /// Parses the wording that cron tools use for a field: "every fifth minute from 30 through 59", "past hours 2 and
    /// 4", "on every day of month from 1 through 10". `listed` is the previous fragment of the same list.
    func cronField(_ start: Int, listed: Fragment.Kind?) -> KindsFound? {
        let isPast = word(start) == "past" && (unit(start - 1) == .minute || number(start - 1) != nil)
        let isHours = isPast || listed?.isWindow == true && (0..<24).contains { listed == .window(.hour($0)) }
        let index = isPast ? start + 1 : skipping(start, "at on")
        let (step, place) = ordinal(index + 1).map { ($0, index + 2) } ?? (1, skipping(index, "every"))
        guard let unit = unit(place), let next = after(place, "day of month|minute|hour|hours"),
            let all = [.minute: 0...59, .hour: 0...23, .day: 1...31][unit], (unit == .hour) == isHours
        else { return nil }
        var found = numbers(next)
        if word(index) == "every" {
            let isWhole =
                unit == .hour || unit == .minute && (listed?.isMinutes == true || after(next, "and minute") != nil)
            found =
                word(next) == "from" && word(next + 2) == "through"
                ? numbers(next + 1) : (isWhole ? Array(all) : [], next)
            // "every minute from 9 through 17" names hours.
            let isSaid = unit != .minute || isWord(found.next, "past of") || mentions("minute", in: found.next..<count)
            guard step > 0, month(found.next) == nil, found.values.count > 1,
                isSaid || found.values.contains(where: { $0 > 24 }),
                meridiem(found.next) == nil
            else { return nil }
            found.values = found.values.filter { ($0 - found.values[0]) % step == 0 }
        }
        guard word(index) == "every" || unit == .hour, !found.values.isEmpty, found.values.allSatisfy(all.contains)
        else { return nil }
        if unit == .hour { return (found.values.map { .window(.hour($0)) }, found.next) }
        let days = MonthDays(days: found.values.map(MonthDay.day), scope: .everyMonth)
        return ([unit == .day ? .monthDays(days) : .minutes(found.values)], found.next)
    }

    /// "on odd days", "every even hour"
    func parityRule(_ start: Int) -> KindsFound? {
        guard let parity = parity(skipping(skipping(start, "on in during every each at"), "the")) else { return nil }
        func values(_ all: ClosedRange<Int>) -> [Int] { all.filter { $0 % 2 == parity.remainder } }
        let next = parity.next + 1
        switch isWord(parity.next, "date dates") ? .day : unit(parity.next) {
        case .minute: return ([.minutes(values(0...59))], next)
        case .hour:
            let clocks = values(0...23).map { WrittenClock(hour: $0) }
            return ([.step(.day), .times(clocks)], next)
        case .day:
            let (scope, end) = monthScope(next) ?? (.everyMonth, next)
            return ([.monthDays(MonthDays(days: values(1...31).map(MonthDay.day), scope: scope))], end)
        case .month: return ([.months(MonthNames(months: Set(values(1...12)), isRecurring: true, isEvery: true))], next)
        default: return nil
        }
    }

    func parity(_ index: Int) -> (remainder: Int, next: Int)? {
        guard isWord(index, "odd uneven even") else { return nil }
        return (word(index) == "even" ? 0 : 1, skipping(skipping(index + 1, "numbered"), "calendar"))
    }
}
