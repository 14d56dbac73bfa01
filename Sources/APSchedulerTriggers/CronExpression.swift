import CivilTime

/// One item of a cron field: `*`, `*/5`, `5`, `5-10/2`, `mon-fri`, `2nd fri`, `last`.
struct CronExpression: Hashable, Sendable {
    enum Numbers: Hashable, Sendable {
        /// Every `step`-th value from `first` to `last`.
        case steps(first: Int, last: Int, step: Int)
        /// The `place`-th occurrence of a weekday in the month, counted from 1, or the last if `place` is nil. Monday
        /// is 0.
        case weekday(Int, place: Int?)
        case lastDay
    }

    /// The expression as APScheduler prints it: in lower case, and without the trailing text that its parser ignores.
    let text: String
    let numbers: Numbers

    /// Returns the smallest matching value that is at least `value` and valid for the field at `time`, or nil.
    func next(from value: Int, of field: CronTrigger.Field, at time: CronMoment) -> Int? {
        switch numbers {
        case .steps(let first, let last, let step):
            let last = field == .day ? min(last, time.daysInMonth) : last
            let steps = value <= first ? 0 : (value - first + step - 1) / step
            let next = first + steps * step
            return next <= last ? next : nil
        case .weekday(let weekday, let place):
            let first = 1 + (weekday - time.weekdayOfFirst + 7) % 7
            let day = first + 7 * (place.map { $0 - 1 } ?? ((time.daysInMonth - first) / 7))
            return day >= value && day <= time.daysInMonth ? day : nil
        case .lastDay: return time.daysInMonth
        }
    }
}

// MARK: Reading

extension CronExpression {
    static let weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
    private static let months = [
        "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
    ]
    private static let places = ["1st", "2nd", "3rd", "4th", "5th"]

    /// Parses one item of a field. The caller must already have split the field at commas and trimmed the item.
    init(_ text: Substring, field: CronTrigger.Field) throws(TriggerError) {
        if let numeric = try Self.numeric(text, field: field) {
            self = numeric
            return
        }
        let named: CronExpression? =
            switch field {
            case .month: try Self.named(text, names: Self.months, lowest: 1, kind: "month")
            case .dayOfWeek: try Self.named(text, names: Self.weekdays, lowest: 0, kind: "weekday")
            case .day: try Self.dayInWords(text)
            case .year, .week, .hour, .minute, .second: nil
            }
        guard let named else { throw .unknownExpression(String(text), field: field.rawValue) }
        self = named
    }

    /// Parses `*`, `*/5`, `5`, `5/10`, `5-10` or `5-10/2`. Returns nil unless the whole string has one of these forms.
    private static func numeric(
        _ text: Substring, field: CronTrigger.Field
    ) throws(TriggerError) -> CronExpression? {
        var reader = TriggerText(text)
        let isStar = reader.take("*")
        var first: Int?
        var last: Int?
        if !isStar {
            guard let number = reader.number() else { return nil }
            first = number
            if reader.take("-") {
                guard let number = reader.number() else { return nil }
                last = number
            }
        }
        var step: Int?
        if reader.take("/") {
            guard let number = reader.number() else { return nil }
            step = number
        }
        guard reader.isAtEnd else { return nil }
        if step == nil, last == nil { last = first }
        try check(String(text), first: first, last: last, step: step, range: field.range)
        var formatted = first.map(String.init) ?? "*"
        if let last, last != first { formatted += "-\(last)" }
        if let step { formatted += "/\(step)" }
        let range = (first ?? field.range.lowerBound, last ?? field.range.upperBound)
        return CronExpression(text: formatted, numbers: .steps(first: range.0, last: range.1, step: step ?? 1))
    }

    /// Validates the bounds and the step. The order of the checks decides which of several errors the client sees.
    private static func check(
        _ text: String, first: Int?, last: Int?, step: Int?, range: ClosedRange<Int>
    ) throws(TriggerError) {
        let (lowest, highest) = (range.lowerBound, range.upperBound)
        if step == 0 { throw .stepOfZero }
        if let first, let last, first > last { throw .reversedRange }
        if let step, step > highest - lowest { throw .stepTooLarge(text, step: step, range: highest - lowest) }
        if let first, first < lowest { throw .firstTooLow(text, first: first, minimum: lowest) }
        if let last, last > highest { throw .lastTooHigh(text, last: last, maximum: highest) }
        let width = (last ?? highest) - (first ?? lowest)
        if let step, step > width { throw .stepTooLarge(text, step: step, range: width) }
    }

    /// Parses a name or a range of names, such as `mon-fri`. Like APScheduler, it ignores trailing text.
    private static func named(
        _ text: Substring, names: [String], lowest: Int, kind: String
    ) throws(TriggerError) -> CronExpression? {
        var reader = TriggerText(text)
        guard let word = reader.word() else { return nil }
        let first = try number(word, in: names, kind: kind)
        var last = first
        if reader.take("-"), let word = reader.word() { last = try number(word, in: names, kind: kind) }
        guard first <= last else { throw .reversedRange }
        return CronExpression(
            text: first == last ? names[first] : "\(names[first])-\(names[last])",
            numbers: .steps(first: first + lowest, last: last + lowest, step: 1))
    }

    /// Parses a day such as `2nd fri`, `last sun` or `last`, and ignores trailing text.
    private static func dayInWords(_ text: Substring) throws(TriggerError) -> CronExpression? {
        let start = text.prefix(3).lowercased()
        let place = places.firstIndex(of: start).map { $0 + 1 }
        let isLast = text.prefix(4).lowercased() == "last"
        guard place != nil || isLast else { return nil }
        let rest = text.dropFirst(isLast ? 4 : 3)
        var reader = TriggerText(rest.drop { $0 == " " })
        if rest.first == " ", let word = reader.word() {
            let weekday = try number(word, in: weekdays, kind: "weekday")
            return CronExpression(
                text: "\(isLast ? "last" : start) \(weekdays[weekday])", numbers: .weekday(weekday, place: place))
        }
        return isLast ? CronExpression(text: "last", numbers: .lastDay) : nil
    }

    private static func number(_ name: Substring, in names: [String], kind: String) throws(TriggerError) -> Int {
        guard let index = names.firstIndex(of: name.lowercased()) else { throw .unknownName(String(name), of: kind) }
        return index
    }
}
