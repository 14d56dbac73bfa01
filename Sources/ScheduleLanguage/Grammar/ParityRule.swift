/// Odd and even minutes, hours, days and months: "on odd days", "every even hour".
extension Reader {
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
