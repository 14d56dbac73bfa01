/// Times that belong to what is sent or made: "the menu *for next week*, every Friday", "the invoice *for March*, tomorrow at 9".
///
/// Each would contradict what is said of the schedule besides, so that nobody can mean it as a part of that.
extension Parser {
    mutating func settleTimesOfThings() {
        let isWeekly = fragments.contains {
            if case .days(let names) = $0.kind { names.days.count == 1 && names.habit == .always } else { false }
        }
        let isMonthly = fragments.contains {
            if case .monthDays(let days) = $0.kind { days.scope == .everyMonth } else { false }
        }
        let hasDay = fragments.contains { $0.kind.singleDay != nil }
        let hasDates = fragments.count { $0.kind.date != nil } > 1
        for (index, fragment) in fragments.enumerated() {
            let start = fragment.range.lowerBound
            let isFor = reader.word(start) == "for"
            let isOfThing =
                switch fragment.kind {
                case .period(.week, _), .lasting(Amount(count: 1, unit: .week)): isWeekly && (index > 0 || isFor)
                case .period(.month, _): isMonthly && index > 0
                // "the requests for next year, 2 November every year"
                case .period(.year, _): isFor && fragments.contains { $0.kind == .step(Amount(count: 1, unit: .year)) }
                case .months: hasDay && isFor && start > 1
                // "roses for Valentine's Day, every year on 7 February"
                case .dates: hasDay && hasDates && isFor && reader.holiday(start + 1) != nil
                default: false
                }
            if isOfThing { fragments[index].isWeak = true }
        }
    }

    /// "this weekend at 8am and 6pm": on both its days.
    mutating func settleWeekend() {
        guard
            fragments.count(where: \.kind.isClock) > 1
                || fragments.contains(where: { $0.kind.isClock && $0.kind.clock == nil })
        else { return }
        for index in fragments.indices where reader.word(fragments[index].range.upperBound - 1) == "weekend" {
            if case .moments(let days) = fragments[index].kind, case .inWeek(weekday: 6, let ahead)? = days.first {
                fragments[index].kind = .moments([.inWeek(weekday: 6, ahead: ahead), .inWeek(weekday: 0, ahead: ahead)])
            }
        }
    }
}
