internal import WireJSON

/// Days of the week by name: lists, ranges, groups.
///
/// Documented: schedule-language 5, point 5.
extension Reader {
    typealias DaysFound = (names: DayNames, next: Int)

    static let weekdayNumbers: Set<Int> = [1, 2, 3, 4, 5]
    static let weekendNumbers: Set<Int> = [0, 6]
    static let allDays: Set<Int> = [0, 1, 2, 3, 4, 5, 6]

    /// Parses a list of weekdays and ranges of them. The caller handles a leading "on" or "every".
    func dayNames(_ start: Int) -> DaysFound? {
        if let pattern = letterPattern(start) { return pattern }
        guard var (names, next) = dayItem(start) else { return nil }
        while next < count, word(next) != "or",
            let separated = listSeparator(next) ?? (weekday(next) == nil ? nil : next)
        {
            let place = skipping(skipping(skipping(separated, "on"), "every each"), "on")
            guard let item = dayItem(place) else { break }
            // "at 9:25 Monday through Thursday, on Fridays at 10:25"
            let isTimed = isClockToken(start - 1) || meridiem(start - 1) != nil
            if isTimed, word(separated) == "on", isWord(item.next, "at") || isClockToken(item.next) { break }
            // "list guests arriving Friday, every Monday at 9"
            if names.repetition == .single, isMark(next, ","), isWord(next + 1, "every each"),
                !isWord(start - 1, "every each")
            {
                break
            }
            // "every weekend, Saturday night at 11"
            if names.days.isStrictSuperset(of: item.names.days), isMark(separated - 1, ",") { names.days = [] }
            names.days.formUnion(item.names.days)
            names.isGroup = names.isGroup && item.names.isGroup
            // Timetable notation such as "Mon + Thu" means every week.
            if item.names.repetition != .single || isMark(separated - 1, "+") { names.repetition = .always }
            next = item.next
        }
        // A list of abbreviated days means every week: "Sat & Sun 6:30 turn on the oven".
        let isShort = (start..<next).allSatisfy { word($0).utf8.count < 5 }
        if names.days.count > 1, isShort, start == 0 || !isWord(start - 1, "on this next coming until from") {
            names.repetition = .always
        }
        return (names, next)
    }

    /// "every day, weekends included", "including Sundays"
    func includedDays(_ start: Int) -> Int? {
        let place = isMark(start + 1, ".") ? start + 2 : start + 1
        if isWord(start, "including even also"), let next = dayNames(skipping(place, "on"))?.next {
            // "also on Sundays at 10" is another schedule.
            return word(start) == "also" && (isWord(next, "at") || isClockToken(next)) ? nil : next
        }
        guard let found = dayNames(start), word(found.next) == "included" else { return nil }
        return found.next + 1
    }

    /// One day, group or range.
    private func dayItem(_ start: Int) -> DaysFound? {
        guard let first = dayGroup(start) ?? singleDay(start) else { return nil }
        guard first.names.days.count == 1, let separated = rangeSeparator(first.next, itemAt: start) else {
            return first
        }
        let place = skipping(separated, "to on")
        guard let last = singleDay(place), let from = first.names.days.first, let to = last.names.days.first else {
            return first
        }
        return (DayNames(days: (0...6).wrapping(from: from, to: to), repetition: .range, isGroup: true), last.next)
    }

    private func singleDay(_ index: Int) -> DaysFound? {
        guard let (day, isPlural) = weekday(index) else { return nil }
        // Unlike "mon", "wed" and "fri", the words "sun" and "sat" are common English, so they need context.
        if isWord(index, "sun sat"), !isDayInContext(index) { return nil }
        let next = isWord(index + 2, Verbs.reminder) ? index + 1 : afterName(index)
        return (DayNames(days: [day], repetition: isPlural ? .always : .single), next)
    }

    /// Whether "sun" or "sat" names a day here. After a noun it does only if the clause ends or a schedule continues,
    /// which rules out "the cat sat on the mat".
    private func isDayInContext(_ index: Int) -> Bool {
        // "sun and fun"
        if index == 0, isWord(index + 1, "and or") { return weekday(index + 2) != nil }
        if index == 0 || endsPhrase(index - 1) || ordinal(index - 1) != nil || word(index - 1) == "last" { return true }
        return index + 1 >= count || isMark(index + 1) || isWord(index + 1, "at and or through to")
            || isClockToken(index + 1) || weekday(index + 1) != nil || partOfDay(index + 1) != nil
    }

    /// "weekdays", "business days", "weekends", "weeknights".
    func dayGroup(_ index: Int) -> DaysFound? {
        if CallStack.isLow { return CallStack.extended { dayGroup(index) } }
        func group(_ days: Set<Int>, isPlural: Bool, _ next: Int) -> DaysFound {
            (DayNames(days: days, repetition: isPlural ? .always : .single, isGroup: true), next)
        }
        guard isWord(index) else { return nil }
        let text = word(index)
        switch text {
        // "non-working days"
        case "non":
            guard let working = dayGroup(index + 1), working.names.days == Self.weekdayNumbers else { return nil }
            return group(Self.weekendNumbers, isPlural: working.names.repetition == .always, working.next)
        case "weekday" where isWord(index - 1, "a some") && !isWord(index - 2, "every once twice times"): return nil
        case "weekday", "weekdays", "workday", "workdays", "weeknight", "weeknights":
            return group(Self.weekdayNumbers, isPlural: text.hasSuffix("s"), index + 1)
        case "weekend", "weekends":
            let next = skipping(index + 1, "days day")
            return group(Self.weekendNumbers, isPlural: text.hasSuffix("s") || next > index + 1, next)
        case "business", "working", "work", "school", "office":
            guard isWord(index + 1, "day days morning mornings") else { return nil }
            let next = skipping(index + 1, "day days")
            return group(Self.weekdayNumbers, isPlural: word(index + 1).hasSuffix("s"), next)
        case "during":
            guard let next = after(index, "during the week"), word(next) != "of" else { return nil }
            return group(Self.weekdayNumbers, isPlural: true, index + 3)
        case "day", "days":
            guard isWord(index + 1, "of in during"), isWord(index + 2, "the a"),
                isWord(index + 3, "working work business school"), word(index + 4) == "week"
            else { return nil }
            return group(Self.weekdayNumbers, isPlural: true, index + 5)
        case "midweek": return group([3], isPlural: false, index + 1)
        default: return nil
        }
    }

    /// "MWF", "TTh", "M-F", "M/W/F", "Tu/Th".
    private func letterPattern(_ index: Int) -> DaysFound? {
        guard let initial = word(index).utf8.first, "mtwfs".utf8.contains(initial) else { return nil }
        if let days = Self.patterns[word(index)] {
            return (DayNames(days: days, repetition: .always, isGroup: true), index + 1)
        }
        guard word(index).utf8.count <= 2, let first = Self.letters[word(index)] else { return nil }
        let isList = isMark(index + 3, "-") && Self.letters[word(index + 4)] != nil
        if isMark(index + 1, "-"), !isList, let last = Self.letters[word(index + 2)], last > first {
            return (DayNames(days: Set(first...last), repetition: .range, isGroup: true), index + 3)
        }
        var days: Set<Int> = [first]
        var next = index + 1
        while isMark(next, isList ? "-" : "/,"), let day = Self.letters[word(next + 1)] ?? weekday(next + 1)?.day {
            days.insert(day)
            next += 2
        }
        return days.count > 1 ? (DayNames(days: days, repetition: .always), next) : nil
    }

    private static let patterns: [String: Set<Int>] = [
        "mwf": [1, 3, 5], "tth": [2, 4], "tuth": [2, 4], "mw": [1, 3], "mtwtf": [1, 2, 3, 4, 5],
        "mtwthf": [1, 2, 3, 4, 5],
        "mf": [1, 5],
    ]
    private static let letters: [String: Int] = [
        "m": 1, "mo": 1, "t": 2, "tu": 2, "w": 3, "we": 3, "th": 4, "f": 5, "fr": 5, "sa": 6, "su": 0,
    ]
}
