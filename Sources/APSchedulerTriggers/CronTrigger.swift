import CivilTime

/// Whenever the clock shows what the fields allow. Both day fields have to agree, and so has the week.
package struct CronTrigger: Hashable, Sendable {
    /// From the coarsest to the finest.
    package enum Field: String, CaseIterable, Sendable {
        case year
        case month
        case day
        /// The week of the ISO calendar.
        case week
        /// 0 is Monday.
        case dayOfWeek = "day_of_week"
        case hour
        case minute
        case second

        /// The numbers it can have.
        var range: ClosedRange<Int> {
            switch self {
            case .year: 1970...9999
            case .month: 1...12
            case .day: 1...31
            case .week: 1...53
            case .dayOfWeek: 0...6
            case .hour: 0...23
            case .minute, .second: 0...59
            }
        }
    }

    /// A field with the items of its list, and whether it was asked for.
    private struct Rule: Hashable, Sendable {
        let field: Field
        let items: [CronExpression]
        let isGiven: Bool
    }

    private let rules: [Rule]
    package let bounds: TriggerBounds

    /// The fields that were asked for, as APScheduler writes them, from the coarsest to the finest.
    package var fields: [(field: Field, text: String)] {
        rules.filter(\.isGiven).map { ($0.field, $0.items.map(\.text).joined(separator: ",")) }
    }

    /// A field that is not asked for is `*` when it is coarser than the finest that is, else as low as it can be; week and
    /// day of week stay `*`. The first fault from the coarsest field on is the one reported.
    package init(fields: [Field: String], bounds: TriggerBounds) throws(TriggerError) {
        self.bounds = bounds
        let finest = Field.allCases.lastIndex { fields[$0] != nil } ?? Field.allCases.count
        var rules: [Rule] = []
        for (index, field) in Field.allCases.enumerated() {
            let isLowest = index > finest && field != .week && field != .dayOfWeek
            let text = fields[field] ?? (isLowest ? "\(field.range.lowerBound)" : "*")
            rules.append(Rule(field: field, items: try Self.items(text, field), isGiven: fields[field] != nil))
        }
        self.rules = rules
    }

    /// A list; blanks may stand around it and around its commas.
    private static func items(_ text: String, _ field: Field) throws(TriggerError) -> [CronExpression] {
        var text = text[...]
        while text.first?.isWhitespace == true { text.removeFirst() }
        while text.last?.isWhitespace == true { text.removeLast() }
        var items: [CronExpression] = []
        let parts = text.split(separator: ",", omittingEmptySubsequences: false)
        for (index, part) in parts.enumerated() {
            var part = part
            if index > 0 { part = part.drop { $0 == " " } }
            if index < parts.count - 1 { while part.last == " " { part.removeLast() } }
            items.append(try CronExpression(part, field: field))
        }
        return items
    }

    func first(from now: Int64, chance: Double) -> ZonedTime? {
        let start = bounds.start.map { max($0.microsecondsSinceEpoch, now) } ?? now
        return match(from: start, chance: chance)
    }

    func next(after previous: ZonedTime, notBefore limit: Int64, chance: Double) -> ZonedTime? {
        match(from: max(previous.microsecondsSinceEpoch + 1, limit), chance: chance)
    }

    /// Jitter sets the clock forward by hand, whatever that skips, and never takes a run past the end, only up to it.
    private func match(from microseconds: Int64, chance: Double) -> ZonedTime? {
        guard let match = search(from: microseconds) else { return nil }
        if let end = bounds.end, match > end { return nil }
        guard let run = match.setForward(microseconds: bounds.delay(chance: chance)) else { return nil }
        return bounds.end.map { min($0, run) } ?? run
    }

    /// The first full second from there on at which all fields agree.
    ///
    /// Every step settles the coarsest field that does not fit yet, by setting the clock to the time that it names, or,
    /// where its unit has nothing left to offer, by waiting for the next coarser one to begin. So a named time that the
    /// clock skips is found (as no clock ever shows it), and one that it repeats is found in both passes.
    private func search(from microseconds: Int64) -> ZonedTime? {
        guard let start = ZonedTime(sinceEpoch: microseconds, clock: bounds.clock)?.roundedUp else { return nil }
        var moment = CronMoment(start)
        let lastYear = rules[0].isGiven ? 9999 : max(moment.year, 1970) + Self.calendarCycleYears
        while moment.year <= lastYear {
            guard let (field, next) = firstMisfit(moment) else { return moment.time }
            guard let moved = next.map({ moment.setting(field, to: $0) }) ?? moment.beginningOfNext(unitAround: field)
            else { return nil }
            moment = moved
        }
        return nil
    }

    /// The coarsest field that does not fit, with the next number that would; nil when all fit.
    private func firstMisfit(_ moment: CronMoment) -> (Field, next: Int?)? {
        for rule in rules {
            let value = moment.value(of: rule.field)
            let next = rule.items.compactMap { $0.next(from: value, of: rule.field, at: moment) }.min()
            if next != value { return (rule.field, next) }
        }
        return nil
    }

    /// After that many years the Gregorian calendar repeats itself, weekdays and all.
    private static let calendarCycleYears = 400
}
