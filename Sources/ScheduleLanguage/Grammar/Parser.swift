/// Parses a prompt from left to right. At each position, the first rule that matches consumes its tokens. Tokens that
/// no rule matches are left for the task.
struct Parser {
    let reader: Reader
    var fragments: [Fragment] = []
    private var at = 0
    private let openers: Openers

    /// Returns the fragments in prompt order. An impossible value ("February 30") becomes a `.refusal` fragment.
    static func fragments(_ reader: Reader) -> [Fragment] {
        var parser = Parser(reader: reader, openers: Openers(reader))
        while parser.at < reader.count {
            let start = parser.at
            do throws(Refusal) {
                try parser.step()
            } catch {
                parser.add([.refusal(error)], start..<start + 1)
            }
            // Every step takes at least one token, so that parsing ends.
            if parser.at <= start { parser.at = start + 1 }
        }
        parser.settleVagueParts()
        parser.settleTimesOfWeakDays()
        parser.settleWeekend()
        return parser.corrected(parser.fragments)
    }

    private mutating func step() throws(Refusal) {
        let start = at
        guard reader.mayBegin(start), try !readReference(start), let (kinds, next) = try read(start), next > start
        else {
            return
        }
        // "on Friday and a week later", "… the next day"
        let isRelative =
            reader.word(next - 1) == "later"
            || reader.after(next - 2, "next day") != nil && !reader.mentions("for", in: start - 1..<start + 1)
        if isRelative, fragments.contains(where: { $0.kind.isDay || $0.kind.isTime }) { throw .eventRelative }
        add(kinds, start..<next)
    }

    mutating func add(_ kinds: [Fragment.Kind], _ range: Range<Int>) {
        at = range.upperBound
        let isAttribute = kinds.contains { reader.isAttributive($0, range) }
        let strong = fragments.filter { !$0.isWeak }
        let last = fragments.last?.range.upperBound ?? range.lowerBound
        let isCorrection = reader.correction(before: range.lowerBound, behind: last) != nil
        for kind in kinds {
            let isWeak =
                isAttribute || isAside(kind, range, strong)
                || !isCorrection
                    && (isBehindComplement(range.lowerBound, kind)
                        || (kind.isClock || kind.isNamedDay) && isBehindAim(range.lowerBound, kind))
            fragments.append(Fragment(kind: kind, range: range, isWeak: isWeak))
        }
    }

    /// Whether a day or a condition describes something other than the schedule. `strong` is the schedule so far.
    private func isAside(_ kind: Fragment.Kind, _ range: Range<Int>, _ strong: [Fragment]) -> Bool {
        let first = range.lowerBound
        // "except Mondays when we're shut"
        if reader.word(first) == "when", let last = strong.last, last.range.upperBound == first, last.kind.isException {
            return !(range.upperBound..<reader.count).contains {
                reader.isClockToken($0) || reader.ordinal($0) != nil || reader.number($0) != nil
            }
        }
        // "buy a gift on 30 May *for the wedding on 6 June*"
        if kind.isNamedDay, strong.contains(where: { $0.kind.singleDay != nil }) { return isOfEvent(first) }
        guard kind.isRefusal else { return false }
        // In "remind me at 5pm to call Tom after his exam", the event is part of the task.
        let aim = reader.isWord(first, "before after") ? openers.aims.first { $0 < first } ?? 0 : 0
        let said = strong.filter { $0.range.upperBound <= aim }
        if said.contains(where: { $0.kind.isTime || reader.word($0.range.lowerBound) == "in" }) { return true }
        // "on Fridays at 5pm, before everybody leaves"
        let isComment = reader.word(first) == "before" || reader.isWord(first, Reader.closely)
        if isComment, strong.contains(where: \.kind.isDay), strong.contains(where: \.kind.isTime) { return true }
        return reader.isWord(first, "if when whenever once as") && isOfSecondAction(first, strong)
    }

    private func isOfEvent(_ day: Int) -> Bool {
        (max(0, day - 6)..<day).contains {
            reader.isWord($0, "for of by before about")
                && reader.behindEvent($0 + 1) == reader.skipping(day, "on")
        }
    }

    /// Makes a time weak if every day next to it is weak: "on Thursday for the match on Friday *at 7pm*".
    private mutating func settleTimesOfWeakDays() {
        guard fragments.contains(where: { $0.isWeak && $0.kind.isNamedDay }),
            let day = fragments.firstIndex(where: { !$0.isWeak && $0.kind.isDay })
        else { return }
        for index in day..<fragments.count where fragments[index].kind.isTime || fragments[index].kind.isPartOfDay {
            let range = fragments[index].range
            let days = fragments.filter {
                $0.kind.isDay && $0.range.overlaps(range.lowerBound - 1..<range.upperBound + 1)
            }
            if !days.isEmpty, days.allSatisfy({ $0.isWeak && $0.kind.isNamedDay }) { fragments[index].isWeak = true }
        }
    }

    /// With several times, as in "this weekend at 8am and 6pm", a weekend means both Saturday and Sunday.
    private mutating func settleWeekend() {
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

    /// Whether a phrase after "that", "about" or a similar word belongs to the task. It does if the schedule is
    /// complete ("Remind me at 9 that the invoice is due on Friday") or it is a second day ("every 1st that rent is due
    /// by the 5th").
    private func isBehindComplement(_ index: Int, _ kind: Fragment.Kind) -> Bool {
        guard let opener = openers.complement, opener < index || opener == index && reader.word(index) == "if",
            !hasNewSchedule(behind: opener), !reader.beginsOrder(opener..<index)
        else { return false }
        if kind.isDay, index > opener, reader.isJoint(reader.placeBefore(index)) { return false }
        let before = fragments.filter { !$0.isWeak && $0.range.upperBound <= opener }
        // "text her that the order is ready at 5" does not say when to text, but "remind me that rent is due on Friday"
        // does say when to remind.
        if before.isEmpty, reader.word(opener) == "that",
            reader.mentions("is are was will", in: opener..<index),
            (0..<opener).contains(where: {
                reader.isWord($0, Verbs.reminder) && (kind.isClock || !reader.isWord($0, "remind reminder"))
            })
        {
            return true
        }
        let hasTime = before.contains { $0.kind.isTime }
        let hasDay = before.contains { if case .months = $0.kind { false } else { $0.kind.isDay } }
        // The times in a stated fact are not part of the schedule: "at 8pm, we leave at 6 tomorrow".
        if hasTime || hasDay, kind.isTime || kind.isNamedDay, reader.beginsComment(opener) { return true }
        let isTimeless = before.contains(where: \.kind.isElapsed)
        // "on Monday that the trial ends in 3 days"
        let isOwnVerb = reader.isWord(index, "ends starts begins stops")
        // "tell them at 11:40 that the lorry is here at 12"
        if kind.isClock, hasTime, reader.word(opener) == "that" { return true }
        return hasDay && (hasTime || kind.isDay) || (hasDay || hasTime) && isOwnVerb || isTimeless
    }

    /// Whether a condition applies only to a second action: "Poll it every 3 minutes and ping me if it is down".
    private func isOfSecondAction(_ opener: Int, _ before: [Fragment]) -> Bool {
        guard let last = before.last, before.contains(where: { $0.kind.isDay || $0.kind.isTime }) else { return false }
        return last.range.upperBound < opener
            && (reader.beginsAction(last.range.upperBound..<opener)
                || reader.isMark(last.range.upperBound, ",")
                    && reader.isWord(last.range.upperBound + 1, Verbs.all))
    }

    /// Whether another schedule starts after `place`: "… to swim and every Sunday at 5pm to cook".
    private func hasNewSchedule(behind place: Int) -> Bool {
        fragments.contains { fragment in
            !fragment.isWeak && fragment.kind.isDay && fragment.range.lowerBound > place
                && reader.isJoint(fragment.range.lowerBound - 1)
        }
    }

    /// Whether a second time or day after "to" belongs to the task, as in "Remind me at 4pm to leave by 5pm" but not
    /// "and at 9pm". A day after "for" ("a table for 14 June") does even if it is the only day.
    private func isBehindAim(_ index: Int, _ kind: Fragment.Kind) -> Bool {
        guard !reader.isWord(index - 1, "and then again"), !reader.isMark(index - 1, ",") else { return false }
        let aim = openers.aims.first { $0 < index && !isRead($0) }
        // "I'm out of pills in 3 weeks, remind me to order some in 2 weeks"
        guard let aim, !hasNewSchedule(behind: aim), !reader.isWord(0, Sentence.pronouns) else { return false }
        // "wake the servers at 19:30 and put them to sleep at 6:30"
        if let last = fragments.last(where: { !$0.isWeak }), last.range.upperBound <= aim,
            reader.beginsAction(last.range.upperBound..<aim)
        {
            return false
        }
        if kind.isNamedDay, reader.isWord(index, "for") || reader.isWord(index - 1, "for") { return true }
        let request = openers.request(behind: fragments)
        return fragments.contains {
            !$0.isWeak && $0.range.lowerBound >= request && $0.range.upperBound <= aim
                && (kind.isClock ? $0.kind.isClock : $0.kind.isNamedDay)
        }
    }

    private func isRead(_ index: Int) -> Bool { fragments.contains { $0.range.contains(index) } }

    /// The rules in the order in which they are tried: the more specific first.
    private func read(_ i: Int) throws(Refusal) -> Reader.KindsFound? {
        switch reader.kind(i) {
        case .timestamp(let stamp): return ([.stamp(stamp)], i + 1)
        // Punctuation can start only an exception or a time zone: ", except Mondays", "(UTC)".
        case .mark where reader.isMark(i, "("): return try zone(i)
        case .mark: return try reader.except(i).map { ([.except($0.exception)], $0.next) }
        default: break
        }
        if let next = reader.filler(i) { return ([.filler], next) }
        if let next = reader.includedDays(i), !fragments.contains(where: \.kind.isNamedDay) {
            return ([.filler], next)
        }
        if let found = try reader.except(i) { return ([.except(found.exception)], found.next) }
        let listed = fragments.last.flatMap { reader.listSeparator($0.range.upperBound) == i ? $0.kind : nil }
        if let found = reader.minutesOfHour(i, isListed: listed?.isMinutes == true) {
            return ([.minutes(found.minutes)], found.next)
        }
        if let found = reader.cronField(i, listed: listed) { return found }
        if let found = reader.parityRule(i) {
            // "every 2 hours, on the odd hours"
            let isStepped = fragments.contains { $0.kind.isStep && $0.kind.isTime }
            return (isStepped ? found.kinds.filter { !$0.isStep } : found.kinds, found.next)
        }
        if let found = try reader.step(i) { return found }
        if let found = try reader.window(i) { return ([.window(found.window)], found.next) }
        if let found = try rangeOfDays(i) { return found }
        if let found = try reader.bound(i) { return found }
        if let found = try reader.sameTime(i).or(try readDays(i)) { return found }
        if let found = try reader.elapsed(i) { return found }
        if let found = try reader.openWindow(i) { return ([.window(found.window)], found.next) }
        if let found = try reader.times(i) { return ([.times(found.clocks)], found.next) }
        return try zone(i) ?? reader.unclear(i).map { ([.refusal($0.refusal)], $0.next) }
    }

    /// "from Monday to Friday", "from June to August", "between the 1st and the 7th of each month" repeat; only ranges
    /// of dates begin and end a schedule.
    private func rangeOfDays(_ i: Int) throws(Refusal) -> Reader.KindsFound? {
        guard reader.isWord(i, "from between") else { return nil }
        if let next = try changedDay(i) { return ([.filler], next) }
        if let found = reader.namedDays(i) {
            if fragments.last?.range.upperBound == i, reader.isWord(i - 1, "night midnight") {
                throw .clarify("two_days", "Is that the night between those days? Name the day and the time.")
            }
            return found
        }
        let isRange = reader.rangeSeparator(i + 2, itemAt: i + 1) != nil
        if isRange, let (months, next) = reader.monthList(i + 1), next > i + 3, reader.year(next) == nil {
            return ([.months(MonthNames(months: months, isRecurring: true))], next)
        }
        // "from the 25th to the last" applies to every month.
        if let found = try reader.monthDays(i),
            found.days.scope != .unspecified || reader.word(found.next - 1) == "last"
                || reader.after(found.next - 2, "last day") != nil
        {
            return monthDays(found)
        }
        return nil
    }

    /// Skips the old day of a change, which no longer applies: "training has moved *from Tuesday to* Wednesday".
    private func changedDay(_ start: Int) throws(Refusal) -> Int? {
        guard
            reader.mentions("move moved moves change changed switched shifted", in: max(0, start - 5)..<start),
            let end = (start + 2..<start + 6).first(where: { reader.word($0) == "to" }),
            (start + 1..<end).contains(where: {
                reader.weekday($0) != nil || reader.ordinal($0) != nil || reader.month($0) != nil
                    || reader.isClockToken($0)
            })
        else { return nil }
        if reader.isWord(0, "move change shift switch") { throw .changeOfSchedule }
        return end + 1
    }

    func readDays(_ i: Int) throws(Refusal) -> Reader.KindsFound? {
        if let found = try reader.dates(i) {
            // "March 1 next year"
            if found.days.count == 1, let ahead = reader.yearsAhead(found.next) {
                return ([.moments([.inYear(found.days[0], ahead: ahead.years)])], ahead.next)
            }
            return ([.dates(found.days, isYearly: found.isYearly)], found.next)
        }
        if let found = try reader.momentList(i) { return ([.moments(found.days)], found.next) }
        if let found = try reader.monthDays(i) { return monthDays(found) }
        // "waiting for 5 *business days*" is a duration.
        let isCounted = reader.dayGroup(i) != nil && reader.lengthOfTime(i - 1) != nil && !isRead(i - 1)
        if isCounted, reader.word(i - 2) == "for" { throw .unread(reader, i - 2..<i + 1) }
        if !isCounted, let found = reader.namedDays(i) { return found }
        if let found = reader.monthNames(i) { return ([.months(found.names)], found.next) }
        let last = fragments.last.flatMap { $0.range.upperBound == i ? $0.kind : nil }
        let followsDay = (last?.isDay == true || last?.singleDay != nil) && reader.unit(i - 1) == nil
        guard let found = try reader.dayPart(i, followsDay: followsDay) else { return nil }
        // "on Monday mornings at 7 and evenings at 6"
        let isOfDays = found.kinds.count > 1 && fragments.contains(where: \.kind.isDaysOfWeek)
        return (isOfDays ? found.kinds.filter { !$0.isStep } : found.kinds, found.next)
    }

    private func zone(_ index: Int) throws(Refusal) -> Reader.KindsFound? {
        let before = reader.isMark(index - 1, ",") ? index - 1 : index
        let followsTime =
            switch fragments.last(where: { (before...index).contains($0.range.upperBound) })?.kind {
            case .times?, .window?, .end?, .start?, .stamp?: true
            default: false
            }
        return try reader.zone(index, followsTime: followsTime).map { ([.zone($0.identifier)], $0.next) }
    }

    private func monthDays(_ found: Reader.MonthDaysFound) -> Reader.KindsFound {
        let certain = reader.certainDays(found, isOnce: false)
        return certain.map { ([.moments($0.days)], $0.next) } ?? ([.monthDays(found.days)], found.next)
    }
}
