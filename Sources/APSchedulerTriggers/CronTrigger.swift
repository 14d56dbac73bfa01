import CivilTime

/// Fires when the local time matches every field, including both day fields and the week.
package struct CronTrigger: Hashable, Sendable {
    /// The fields, from the most significant to the least.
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

        /// The field's valid values.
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

    /// A field, its comma-separated expressions, and whether the user specified it.
    private struct Rule: Hashable, Sendable {
        let field: Field
        let items: [CronExpression]
        let isGiven: Bool
    }

    private let rules: [Rule]
    package let bounds: TriggerBounds

    /// The fields that the user specified, as APScheduler prints them, most significant first.
    package var fields: [(field: Field, text: String)] {
        rules.filter(\.isGiven).map { ($0.field, $0.items.map(\.text).joined(separator: ",")) }
    }

    /// An omitted field defaults to `*` if a less significant field is specified, and otherwise to its minimum. The
    /// week and the day of the week always default to `*`. If several fields are invalid, the error is about the most
    /// significant one.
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

    /// Parses a comma-separated list. Spaces are allowed at its ends and around the commas.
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

    /// Returns the next run with its jitter. The jitter is added to the local time, ignoring clock changes, and the
    /// result is clamped to the trigger's end.
    private func match(from microseconds: Int64, chance: Double) -> ZonedTime? {
        guard let match = search(from: microseconds) else { return nil }
        if let end = bounds.end, match > end { return nil }
        guard let run = match.setForward(microseconds: bounds.delay(chance: chance)) else { return nil }
        return bounds.end.map { min($0, run) } ?? run
    }

    /// Returns the first whole second at or after `microseconds` that matches every field.
    ///
    /// Each iteration takes the most significant field that does not match. It sets the field to its next allowed value
    /// or, if there is none, advances to the start of the next larger unit. As a result, the search finds a local time
    /// that a clock change skips, and finds both occurrences of a repeated one.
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

    /// Returns the most significant field that does not match, with its next allowed value, or nil if all match.
    private func firstMisfit(_ moment: CronMoment) -> (Field, next: Int?)? {
        for rule in rules {
            let value = moment.value(of: rule.field)
            let next = rule.items.compactMap { $0.next(from: value, of: rule.field, at: moment) }.min()
            if next != value { return (rule.field, next) }
        }
        return nil
    }

    /// The Gregorian calendar, including its weekdays, repeats after this many years.
    private static let calendarCycleYears = 400
}
