internal import CivilTime

/// Phrases that refer to another time in the prompt: "two days earlier", "sorry, Wednesday", "before lunch, at 11:30".
extension Parser {
    /// Parses a reference to another time, and returns whether there was one.
    mutating func readReference(_ start: Int) throws(Refusal) -> Bool {
        if try countBackFromEvent(start) { return true }
        if try countBack(start) { return true }
        return weekdayBefore(start) || endThen(start)
    }

    /// Counts back from a time given earlier, and drops that time from the schedule: "The fire drill is on the 24th at
    /// 11, remind everyone *an hour before*".
    private mutating func countBack(_ start: Int) throws(Refusal) -> Bool {
        guard let found = reader.amountBefore(start) else { return false }
        // "14 days and 2 days before", "file it on 31 January and remind me a month before"
        guard !reader.isWord(start - 1, "and again also plus"), !reader.beginsAction(0..<start),
            found.amount.unit >= .day || fragments.count(where: \.kind.isClock) == 1,
            let place = fragments.lastIndex(where: { $0.kind.earlier(by: found.amount, isAlarm: reader.isAlarm) != nil }
            ),
            let kind = fragments[place].kind.earlier(
                by: found.amount, everyYear: reader.comesEvery(.year), isAlarm: reader.isAlarm)
        else {
            guard let shifted = shiftedClocks(by: found.amount, upTo: found.next) else { throw .eventRelative }
            fragments = shifted
            add([.filler], start..<found.next + 1)
            return true
        }
        dropEvent(place, withTimes: found.amount.unit >= .day)
        add([kind] + (reader.partOfDay(start + 1).map { [.dayPart($0)] } ?? []), start..<found.next)
        return true
    }

    /// The day that is counted back from is not part of the schedule, nor are its times.
    private mutating func dropEvent(_ place: Int, withTimes: Bool) {
        for (index, kind) in fragments.map(\.kind).enumerated()
        where index == place || withTimes && (kind.isNamedDay || kind.isClock || kind.isPartOfDay) {
            fragments[index].kind = .filler
        }
    }

    /// "Reading week starts on 25 May, tell them on *the Friday before*"
    private mutating func weekdayBefore(_ start: Int) -> Bool {
        let article = reader.skipping(start, "on")
        let next = article + 3
        guard reader.word(article) == "the", let day = reader.weekday(article + 1),
            reader.word(article + 2) == "before",
            next == reader.count || reader.isWord(next, "at to") || reader.isMark(next),
            let place = fragments.lastIndex(where: { $0.kind.singleDay != nil }),
            let event = fragments[place].kind.singleDay
        else { return false }
        dropEvent(place, withTimes: true)
        add([.moments([.counted(-1, [day.day], from: event)])], start..<next)
        return true
    }

    /// "Remind them *24 hours before the webinar on March 25 at 6pm*", "*the evening before Thanksgiving*".
    private mutating func countBackFromEvent(_ start: Int) throws(Refusal) -> Bool {
        guard let found = reader.dayBefore(start) ?? reader.amount(start), found.amounts.count == 1,
            reader.isWord(found.next, "before after"),
            case let isDate = try reader.knownDay(found.next + 1) != nil && reader.word(found.next + 1) != "now"
                && (found.amounts[0].unit < .day || reader.partOfDay(start + 1) != nil),
            let place = isDate ? found.next + 1 : reader.behindEvent(found.next + 1),
            let day = try readDays(reader.word(place - 1) == "on" ? place - 1 : place), day.kinds.count == 1
        else { return false }
        var amount = found.amounts[0]
        if amount.unit == .hour, amount.count % 24 == 0 { amount = Amount(count: amount.count / 24, unit: .day) }
        if reader.word(found.next) == "after" { amount.count = -amount.count }
        let time = try reader.times(reader.isMark(day.next, ",") ? day.next + 1 : day.next)
        var kinds = day.kinds + (time.map { [.times($0.clocks)] } ?? [])
        // In "the day before the flight on 5 May at 7", 7 may be the time of the flight or of the job.
        guard let changed = amount.unit >= .day ? 0 : time == nil ? nil : 1,
            time == nil || reader.word(start) != "the"
                || kinds[1].clock?.reading == .exact && reader.partOfDay(start + 1) != nil,
            let earlier = kinds[changed].earlier(by: amount, isAlarm: reader.isAlarm)
        else { throw .eventRelative }
        kinds[changed] = earlier
        if let part = reader.partOfDay(start + 1) { kinds.append(.dayPart(part)) }
        add(kinds, start..<(time?.next ?? day.next))
        return true
    }

    /// "Groomer at 5pm and vet at 6pm on Friday, remind me half an hour before *each*"
    private func shiftedClocks(by amount: Amount, upTo next: Int) -> [Fragment]? {
        guard reader.isWord(next, "each both"), amount.unit < .day else { return nil }
        var result = fragments
        for index in result.indices where result[index].kind.isClock {
            guard let earlier = result[index].kind.earlier(by: amount, isAlarm: reader.isAlarm) else { return nil }
            result[index].kind = earlier
        }
        return result
    }

    /// Ends the schedule on the last day mentioned: "The office wants it by 31 May, remind me every Friday *until
    /// then*".
    private mutating func endThen(_ start: Int) -> Bool {
        guard let next = reader.after(start, "until then|up to then"),
            let place = fragments.lastIndex(where: { $0.kind.singleDay != nil }),
            let day = fragments[place].kind.singleDay
        else { return false }
        fragments[place].kind = .filler
        add([.end(BoundPoint(day: day))], start..<next)
        return true
    }

    /// Accepts a vague phrase if an exact time explains it: "before lunch, say 11:30", "overnight, 10pm to 6am".
    mutating func settleVagueParts() {
        for index in fragments.indices where fragments[index].kind.isRefusal && isToldBehind(index) {
            let end = fragments[index + 1].range.lowerBound
            let clause = fragments[index].range.lowerBound..<(reader.isMark(end - 1) ? end - 1 : end)
            fragments[index] = Fragment(kind: .filler, range: clause)
        }
        for index in fragments.indices.reversed() {
            let (part, next) = (fragments[index], fragments[min(index + 1, fragments.count - 1)])
            let isMeal = reader.isWord(part.range.upperBound - 1, Reader.meals)
            guard part.kind.isRefusal, isMeal || reader.isWord(part.range.upperBound - 1, "work school bed") else {
                continue
            }
            let isToldBefore =
                fragments[..<index].contains { $0.kind.isClock } && !reader.isJoint(part.range.lowerBound - 1)
                // "raise the flag at 8 and lower it at sunset"
                && !reader.beginsAction(fragments[max(index - 1, 0)].range.upperBound..<part.range.lowerBound)
            guard
                isToldBefore || next.kind.isClock || next.kind.isWindow
                    || next.kind == .filler && index + 2 < fragments.count,
                (part.range.upperBound..<max(next.range.lowerBound, part.range.upperBound)).allSatisfy({
                    reader.isMark($0) || reader.isWord($0, "say and")
                })
            else { continue }
            fragments[index].kind = .filler
        }
    }

    /// Whether the next fragment gives the event's time: "ring them *when they open* at 8:30 tomorrow".
    private func isToldBehind(_ index: Int) -> Bool {
        guard index + 1 < fragments.count else { return false }
        let (range, next) = (fragments[index].range, fragments[index + 1])
        switch reader.word(range.lowerBound) {
        // "while I'm away, 16 March to 3 April"
        case "while":
            if case .dates(let days, _) = next.kind { return days.count > 1 }
            return if case .start = next.kind { true } else { false }
        // A date explains "on the day of the show, 25 April", but not "on the evening of the show".
        case "on":
            let clause = range.lowerBound..<next.range.lowerBound - 1
            return next.kind.date != nil && reader.isMark(clause.upperBound, ",")
                && clause.allSatisfy { !reader.isMark($0) && reader.partOfDay($0) == nil }
        // "after closing, 19:00"
        case "before", "after", "at", "closing":
            return reader.isMark(range.upperBound) && next.range.lowerBound == range.upperBound + 1
                && (next.kind.isClock
                    || next.kind.isNamedDay && fragments[(index + 1)...].contains(where: \.kind.isClock))
        case "when":
            // "when shifts end: 6am, 2pm and 10pm"
            if next.kind.isClock, reader.isMark(next.range.lowerBound - 1, ":") { return true }
            return reader.isWord(range.lowerBound + 1, Sentence.pronouns)
                && !fragments[..<index].contains { !$0.isWeak && $0.kind.isTime }
                && (next.kind.isClock || next.kind.isNamedDay) && next.range.lowerBound <= range.lowerBound + 4
        default: return false
        }
    }

    /// Applies a correction, in which a later phrase replaces an earlier one: "Every Tuesday, *sorry,* Wednesday at
    /// 2pm".
    func corrected(_ all: [Fragment]) -> [Fragment] {
        let corrections = all.indices.dropFirst().lazy.compactMap { index in
            reader.correction(before: all[index].range.lowerBound, behind: all[index - 1].range.upperBound)
                .map { (index, $0) }
        }
        guard let (place, words) = corrections.last else { return all }
        let behind = all[place...]
        let correction = Fragment(kind: .filler, range: words)
        let settled = all.enumerated().map { index, fragment in
            // In "weekly, say on Saturday", the day does not replace the interval.
            let isInterval = if case .step(let amount) = fragment.kind { amount.unit > .day } else { false }
            let isReplaced =
                isInterval
                ? behind.contains(where: \.kind.isStep)
                : fragment.kind.isDay
                    ? behind.contains(where: \.kind.isDay)
                    : fragment.kind.isTime && behind.contains(where: \.kind.isTime)
            var result = fragment
            if index < place, isReplaced { result.kind = .filler }
            // An earlier "every" also applies to the corrected day.
            if index >= place, case .days(var names) = fragment.kind,
                all[..<place].contains(where: \.kind.repeatsWeekly)
            {
                names.repetition = .always
                result.kind = .days(names)
            }
            return result
        }
        return settled[..<place] + [correction] + settled[place...]
    }
}

extension Reader {
    /// Returns the position after a phrase that introduces a correction, such as "sorry" or "I mean".
    func correction(_ index: Int) -> Int? { Self.corrections.end(in: self, at: index) }

    /// Finds a correction phrase directly before a time: "at 3pm to call mum*, no,* 4pm", "… *no make that* 4pm", but
    /// not "to say no at 4pm".
    func correction(before end: Int, behind start: Int) -> Range<Int>? {
        guard start < end else { return nil }
        return (max(start, end - 6, 0)..<end).first { place in
            isCorrection(place..<end)
                && (place == start || isMark(place)
                    || word(place) != "say" && correction(place).map { $0 > place + 1 || $0 < end } ?? false)
        }
        .map { $0..<end }
    }

    /// Whether the gap has only correction phrases and punctuation: ", no, wait,".
    func isCorrection(_ gap: Range<Int>) -> Bool {
        var (index, isFound) = (gap.lowerBound, false)
        while index < gap.upperBound {
            if let next = correction(index) {
                (index, isFound) = (next, true)
            } else if isMark(index) || isFound && isWord(index, "just only") {
                index += 1
            } else {
                return false
            }
        }
        return isFound
    }

    private static let corrections = PhraseTable(
        "no|wait|say|sorry|actually|rather|or rather|i mean|i meant|make it|make that|scratch that|correction")

    /// Reads "the day" or "the evening" as a distance of one day, as in "the evening before".
    fileprivate func dayBefore(_ start: Int) -> AmountFound? {
        guard word(start) == "the", word(start + 1) == "day" || partOfDay(start + 1) != nil else { return nil }
        return ([.day], start + 2)
    }

    /// "two days before", "a week earlier", "the evening before"
    fileprivate func amountBefore(_ start: Int) -> (amount: Amount, next: Int)? {
        guard let found = dayBefore(start) ?? amount(start), found.amounts.count == 1 else { return nil }
        let next =
            after(found.next, "before that|in advance|warning|notice")
            ?? (isWord(found.next, "before earlier beforehand prior ahead") ? found.next + 1 : found.next)
        guard next > found.next,
            next == count || isMark(next) || isWord(next, "at to that about please thanks so both")
                || isWord(next, "every each") && (next + 1 == count || (unit(next + 1) ?? .second) >= .month)
        else {
            return nil
        }
        return (found.amounts[0], next)
    }
}

extension Fragment.Kind {
    /// The day, if the fragment names exactly one that does not recur.
    var singleDay: DayReference? {
        switch self {
        case .dates(let days, false) where days.count == 1: .date(days[0])
        case .moments(let days) where days.count == 1: days[0]
        case .start(let point) where point.clock == nil: point.day
        case .monthDays(let days) where days.days.count == 1 && days.scope == .unspecified && !days.isEvery:
            .inMonth(days.days[0])
        case .days(let names): names.single.map { .coming(weekday: $0) }
        default: nil
        }
    }

    var repeatsWeekly: Bool { if case .days(let names) = self { names.repetition == .always } else { false } }

    /// Returns the day or time moved back by `amount`, or nil if this fragment cannot be moved.
    fileprivate func earlier(by amount: Amount, everyYear: Bool = false, isAlarm: Bool) -> Fragment.Kind? {
        switch self {
        case .times:
            guard let clock, amount.unit < .day else { return nil }
            let minute = clock.minuteOfDay - amount.seconds / 60
            var moved = WrittenClock(hour: minute / 60, minute: minute % 60)
            if moved.hour > 6, clock.isAmbiguous { moved.reading = clock.reading }
            if clock.isAmbiguous, clock.hour <= 6, !isAlarm || clock.reading == .face {
                // "coffee at 4, remind me 20 minutes before" has to say am or pm.
                guard clock.reading == .asWritten, (1...11).contains(moved.hour) else { return nil }
                (moved.reading, moved.eventHour) = (.asWritten, clock.hour)
            }
            return (0..<1440).contains(minute) ? .times([moved]) : nil
        // "our anniversary is on 8 August, remind me two weeks before every year"
        case .dates(let days, false) where days.count == 1 && everyYear && (.day ... .week).contains(amount.unit):
            let date = CivilDate(year: 2023, month: days[0].month, day: days[0].day)?.adding(
                days: -amount.seconds / 86_400)
            return date.map { .dates([CalendarDay(month: $0.month, day: $0.day)], isYearly: true) }
        case .dates where amount.unit >= .day, .moments where amount.unit >= .day:
            return singleDay.map { .moments([$0.shifted(by: [amount], sign: -1)]) }
        case .monthDays(var days):
            guard case .day(let number)? = days.days.first, days.days.count == 1, amount.unit == .day,
                number - amount.count <= 28
            else { return nil }
            days.days = [number > amount.count ? .day(number - amount.count) : .fromEnd(amount.count - number)]
            return .monthDays(days)
        case .days(var names) where amount.unit == .day:
            names.days = Set(names.days.map { ($0 + 7 - amount.count % 7) % 7 })
            return .days(names)
        default: return nil
        }
    }
}
