/// Odd and even days, hours and weeks: "on odd days", "every even hour".
extension Reader {
    func parityRule(_ start: Int) -> KindsFound? {
        guard let parity = parity(skipping(skipping(start, "on during every each at"), "the")) else { return nil }
        if isWord(parity.next, "day days date dates") {
            let days = (1...31).filter { $0 % 2 == parity.remainder }.map(MonthDay.day)
            let scope = monthScope(parity.next + 1)
            return (
                [.monthDays(MonthDays(days: days, scope: scope?.scope ?? .everyMonth))], scope?.next ?? parity.next + 1
            )
        }
        guard isWord(parity.next, "hour hours") else { return nil }
        let hours = (0...23).filter { $0 % 2 == parity.remainder }
        let clocks = hours.map { WrittenClock(hour: $0, minute: 0, reading: .exact) }
        return ([.step(Amount(count: 1, unit: .day)), .times(clocks)], parity.next + 1)
    }

    func parity(_ index: Int) -> (remainder: Int, next: Int)? {
        guard isWord(index, "odd uneven even") else { return nil }
        var next = index + 1
        if isMark(next, "-"), word(next + 1) == "numbered" { next += 2 }
        next = skipping(skipping(next, "numbered"), "calendar")
        return (word(index) == "even" ? 0 : 1, next)
    }
}
