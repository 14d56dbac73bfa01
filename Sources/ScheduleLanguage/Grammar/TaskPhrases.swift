internal import CivilTime

/// Finds time phrases that describe the task of a recurring schedule: "close tickets *stale for 14 days* every day".
///
/// The schedule is the unbroken run of fragments around the one that repeats. In the text on either side, a time phrase
/// belongs to the task when it labels a noun, is part of a modifier or a condition, or looks back in time.
struct TaskPhrases {
    /// The words to read as plain words of the task.
    private(set) var ranges: [Range<Int>] = []
    /// Set when a phrase could as well limit the schedule.
    private(set) var question: Refusal?
    private let reader: Reader
    /// The current date, if known: a phrase that names an earlier month or year is no limit.
    private let today: CivilDate?
    private let fragments: [Fragment]
    private var schedule: ArraySlice<Fragment> = []

    init(reader: Reader, fragments: [Fragment], today: CivilDate?) {
        (self.reader, self.today) = (reader, today)
        let said = fragments.filter {
            !reader.isAttributive($0.kind, $0.range) || reader.month($0.range.upperBound - 1) != nil
        }
        // "*daily* close tickets …": with no other schedule, a word of frequency in front is one.
        let hasOther = said.contains { $0.kind.repeats && !reader.word($0.range.lowerBound - 1).hasSuffix("ed") }
        let isFronted = !hasOther && (reader.isWord(1, Verbs.all) || reader.isPlural(2))
        self.fragments = (isFronted ? fragments.filter { $0.range == 0..<1 && !said.contains($0) } : []) + said
        let runs = self.fragments.indices.filter { self.fragments[$0].kind.repeats }.prefix(12).map(run)
        schedule = runs.first { $0.contains(where: \.kind.isTime) } ?? runs.first { !isLabel($0.range) } ?? []
        guard !schedule.isEmpty else { return }
        let (start, end) = (schedule.range.lowerBound, schedule.range.upperBound)
        for aside in self.fragments
        where !schedule.contains(aside) && isNoun(aside.range.lowerBound - 1) && isTooShort(aside.kind) {
            ranges.append(aside.range)
        }
        // A sentence that opens with its subject is a statement, whose verb must stay visible.
        if start > 0, reader.isPlural(0) || reader.isWord(0, Sentence.determiners) { return }
        // "list orders placed *on weekends* every day"
        if schedule.count(where: \.kind.repeats) > 1, schedule.first?.kind.isDaysOfWeek == true,
            reader.isParticiple(start - 1) || (0..<start).contains(where: reader.beginsCondition)
        {
            ask(start..<end)
        }
        for side in [0..<start, end..<reader.count] {
            for part in side.split(whereSeparator: { reader.isMark($0, ",;.!?") && fragment(at: $0) == nil }) {
                read(part.lowerBound..<part.upperBound)
            }
        }
        for found in self.fragments.prefix(40)
        where !found.isWeak && !schedule.contains(found) && !isHidden(found.range.lowerBound) {
            readDay(from: found.range.lowerBound)
        }
        // "with a booking tomorrow *at 10am*, every Monday"
        let followsDay = isHidden(start - 1) && isSingleDay(start - 1)
        if followsDay, schedule.first?.kind.isClock == true, reader.isMark(reader.skipping(start, "at") + 1, ",") {
            ask(start..<end)
        }
    }

    private func run(around head: Int) -> ArraySlice<Fragment> {
        func joins(_ left: Int) -> Bool {
            stride(from: fragments[left].range.upperBound, to: fragments[left + 1].range.lowerBound, by: 1)
                .allSatisfy(reader.isJoint)
        }
        var (first, last) = (head, head)
        while last + 1 < fragments.count, joins(last), !fragments[last + 1].kind.isRefusal { last += 1 }
        while first > 0, joins(first - 1), completes(fragments[first - 1].kind, fragments[first...last]) { first -= 1 }
        return fragments[first...last]
    }

    /// Whether a fragment supplies something that the schedule still lacks.
    private func completes(_ kind: Fragment.Kind, _ run: ArraySlice<Fragment>) -> Bool {
        switch kind {
        case .minutes, .dayPart: !run.contains(where: \.kind.isClock)
        // "*at 7* on weekdays and at 9 on weekends"
        case .times:
            !run.prefix { !(run.range.lowerBound...$0.range.lowerBound).contains(where: isBreak) }.contains(
                where: \.kind.isTime)
        case .window, .step: !run.contains(where: \.kind.isTime)
        case .zone, .except: true
        case .days, .monthDays, .dates:
            !run.contains(where: \.kind.isNamedDay)
                && run.contains { if case .step(let amount) = $0.kind { amount.unit > .day } else { false } }
        default: false
        }
    }

    /// Time words that name a kind of thing: "*weekend* staff", "the *Friday 5pm* class".
    private func isLabel(_ words: Range<Int>) -> Bool {
        let (before, next) = (words.lowerBound - 1, words.upperBound)
        let isOrder = reader.isWord(next, Verbs.all) && reader.isWord(next + 1, "the a an my our me us it them")
        guard before >= 0, isNoun(next), !isOrder, !reader.mentions("every each", in: words) else { return false }
        // "staff *on the Friday* shift", "staff *on weekend* shifts"
        if WordRole.of(before + 1, in: reader) == .joint {
            let isPhrase = words.count == 3 ? reader.word(before + 2) == "the" : reader.isPlural(next)
            return isPhrase && isNoun(before) && !reader.isWord(next, Verbs.pure)
        }
        let isAdjective = isNoun(before) && !reader.isPlural(before)
        return WordRole.of(max(isAdjective ? before - 1 : before, 0), in: reader) == .article
            || reader.isWord(before, "of for to with on") || reader.isWord(before, Verbs.all)
            || isAdjective && reader.isPlural(next)
    }

    /// Whether no other task or schedule begins between the words and the schedule.
    private func touchesSchedule(_ words: Range<Int>) -> Bool {
        let (own, isBefore) = (schedule.range, words.lowerBound < schedule.range.lowerBound)
        let hasOtherTask = (isBefore ? own.upperBound..<reader.count : 0..<own.lowerBound).contains(where: isNoun)
        let comma = hasOtherTask ? nil : isBefore ? own.lowerBound - 1 : own.upperBound
        return stride(from: min(words.upperBound, own.upperBound), to: max(words.lowerBound, own.lowerBound), by: 1)
            .allSatisfy { !isBreak($0) || $0 == comma && reader.isMark($0, ",") }
    }

    /// A day or a second time in the task, beside a schedule that has its own: "an appointment *at 10am tomorrow*".
    private mutating func readDay(from start: Int) {
        let others = fragments.filter { $0.range.lowerBound >= start && !schedule.contains($0) }
        let words = start..<others.reduce(start) { $1.range.lowerBound <= $0 ? $1.range.upperBound : $0 }
        let phrase = others.prefix { $0.range.upperBound <= words.upperBound }
        guard hasDays, phrase.allSatisfy({ $0.kind.isDay || $0.kind.isClock || $0.kind.isDayPart }),
            touchesSchedule(words)
        else { return }
        let hasClock = phrase.contains(where: \.kind.isClock)
        let isDaily = schedule.contains(where: \.kind.isDay)
        // "send *weekday* reminders every hour" may be meant for weekdays only.
        if isLabel(words), hasTime || !hasClock {
            return isDaily || words.count > 1 || !reader.isWord(start - 1, Verbs.all)
                ? ranges.append(words) : ask(words)
        }
        let noun = reader.isWord(start - 1, "for of") ? start - 2 : start - 1
        guard noun > 0, isNoun(noun) || isLabel(words), !phrase.contains(where: \.kind.repeats) else { return }
        let link = (0..<start).last { !isNoun($0) && !reader.isWord($0, "the a an my our") } ?? 0
        let isOfObject =
            reader.isWord(link, "with for of about") && link != schedule.range.upperBound || reader.word(start) == "of"
        guard phrase.contains(where: { $0.kind.singleDay != nil }) else {
            // "prices for the trip *in June*"; not "run the backup *in June*"
            if hasClock ? hasTime && reader.word(start) == "at" : isOfObject { ask(words) }
            return
        }
        // "tomorrow" can limit "every hour" but not "every day"; "at 10am" can be the time of "every Monday".
        let isOwned = hasClock && reader.after(noun - 2, "with a|with an") != nil
        if isOfObject && isDaily || isOwned, hasTime || !hasClock {
            ranges.append(words)
        } else if isDaily || hasClock || isOfObject || words.upperBound != schedule.range.lowerBound
            || reader.isWord(link, "to on in at") && reader.isWord(link + 1, "the a an")
        {
            ask(words)
        }
    }

    /// "unless the build passed in the last hour" is checked when the job runs; "unless it is Sunday" would change when
    /// it runs, so it stays visible and the response asks.
    private mutating func readCondition(_ opener: Int, in part: Range<Int>) {
        let clause =
            opener..<((opener + 1..<part.upperBound).first { resumesSchedule($0, isFirst: false) } ?? part.upperBound)
        let hasTask = (0..<reader.count).contains { isNoun($0) && !clause.contains($0) }
        let isOfTask =
            clause.dropFirst().first(where: isTime).map {
                cannotLimit($0..<clause.upperBound) || reader.word($0) == "for"
            }
            ?? (clause.count > 3 && (hasTime || clause.upperBound == part.upperBound)
                && !reader.mentions("when whenever once while soon it it's i i'm we we're", in: clause))
        guard hasTask, isOfTask, !clause.contains(where: reader.namesCalendarDay) else { return }
        ranges.append((reader.word(opener - 1) == "except" ? opener - 1 : opener)..<clause.upperBound)
    }

    private mutating func read(_ whole: Range<Int>) {
        let condition = whole.first(where: reader.beginsCondition)
        if let condition { readCondition(condition, in: whole) }
        let part = whole.lowerBound..<(condition ?? whole.upperBound)
        let modifier = part.first { beginsModifier($0, in: part) }
        guard let time = ((modifier.map { $0 + 1 } ?? part.lowerBound)..<part.upperBound).first(where: isTime) else {
            return
        }
        let end = (time..<part.upperBound).first { resumesSchedule($0, isFirst: $0 == time) } ?? part.upperBound
        guard end > time else { return }
        let kind = fragment(at: time)?.kind ?? .filler
        guard let modifier else {
            if part.prefix(upTo: time).contains(where: isNoun), !reader.isWord(time - 1, "me us"),
                cannotLimit(time..<end)
            {
                ranges.append(time..<end)
            } else if mayDescribeObject(kind, at: time, in: part) {
                ask(time..<end)
            }
            return
        }
        // "the sales dashboard for 14 days" may be a compound noun.
        let isCompound =
            !reader.isClause(modifier) && !reader.isParticiple(modifier) && hasArticle(before: modifier, in: part)
        if isCompound && !cannotLimit(time..<end) && (kind.repeats || !kind.isNamedDay)
            || reader.isWord(time, "until starting") && !isNoun(time - 1)
        {
            ask(time..<end)
        }
        ranges.append(modifier..<end)
    }

    private mutating func ask(_ range: Range<Int>) { question = .taskOrSchedule(reader.quote(range)) }

    /// A clause, a participle after a noun ("data *unused*") or any word after a complete object ("tickets *stale*").
    private func beginsModifier(_ index: Int, in part: Range<Int>) -> Bool {
        if reader.isWord(index, "if whether") { return true }
        guard index > part.lowerBound + 1, isNoun(index - 1) else { return false }
        if reader.isClause(index) || reader.isWord(index, "ending coming") && reader.isPlural(index - 1) { return true }
        guard isNoun(index) || reader.isWord(index, "early late"), !reader.isPlural(index),
            !reader.isWord(index, "out off back outside inside"),
            !reader.word(index).hasSuffix("ly")
        else { return false }
        return reader.isParticiple(index) || reader.isWord(index - 2, "any every each")
            || reader.isPlural(index - 1) && !reader.isWord(index, Sentence.wanted)
    }

    /// Whether the phrase looks back, compares, measures the activity or names what the object is for.
    private func cannotLimit(_ phrase: Range<Int>) -> Bool {
        let start = phrase.lowerBound
        if reader.isPast(phrase, today: today) { return true }
        switch fragment(at: start)?.kind {
        case .moments?, .elapsed?:
            return reader.isWord(start, "for in") || reader.isWord(start - 1, "for of")
                || reader.after(start - 3, "with a|with an") != nil
                || isNoun(start - 1) && !reader.isJoint(start - 2) && schedule.contains(where: \.kind.isDay)
                    && touchesSchedule(start..<start + 1)
        case .period(_, ahead: 1)?, .months?: return reader.word(start) == "for" && isNoun(start - 1)
        case .refusal? where reader.isWord(start, "for until"): return false
        case nil, .refusal?:
            return phrase.contains {
                reader.isWord($0, "yesterday") || reader.lengthOfTime($0) != nil || reader.isYear($0)
                    || reader.isWord($0, "last past previous") && reader.unit($0 + 1) != nil
            } && !phrase.contains { reader.isWord($0, "before after of every") && !reader.isYear($0 + 1) }
        case let kind?: return isTooShort(kind)
        }
    }

    /// Over before a second run: "swim *for 20 minutes* every Friday", "every Friday send the menu *for next week*".
    private func isTooShort(_ kind: Fragment.Kind) -> Bool {
        guard let length = kind.span, !kind.repeats,
            let interval = schedule.filter(\.kind.repeats).compactMap(\.kind.span?.seconds).min()
        else { return false }
        return length.seconds <= interval
    }

    /// "archive mail stale *for 14 days*", "list people with birthdays *in April*", "… and keep it *for 14 days*"; not
    /// "take the pills *for 14 days*".
    private func mayDescribeObject(_ kind: Fragment.Kind, at time: Int, in part: Range<Int>) -> Bool {
        let isBehindTask = schedule.range.lowerBound > 0 || kind.span == nil
        let isOtherAction =
            reader.beginsAction(part)
            || isBehindTask && reader.isWord(part.lowerBound, Verbs.all) && part.lowerBound > 0
        if kind.isLength, isOtherAction || time == part.lowerBound && (0..<time).contains(where: reader.isClause) {
            return true
        }
        guard time > part.lowerBound + 1, isNoun(time - 1) else { return false }
        let preposition = (part.lowerBound..<time).last {
            reader.isPlural($0 - 1) && reader.isWord($0, "in on under with")
        }
        if case .start = kind {
            return reader.isPlural(time - 1) && reader.month(time + 1) != nil && fragment(at: time)?.range.count == 2
        }
        guard kind.isLength else {
            return preposition == time - 2 && kind != .filler || reader.after(time, "for this") != nil
        }
        let isBare = isNoun(time - 2) && !reader.isWord(time - 2, Verbs.pure) && !hasArticle(before: time, in: part)
        return time > part.lowerBound + 2
            && (reader.after(time, "for the") != nil || isBare && !reader.isPlural(time - 1) || preposition != nil)
    }

    /// Whether the schedule, or another one, continues here.
    private func resumesSchedule(_ index: Int, isFirst: Bool) -> Bool {
        let isOfNoun = (isFirst ? isNoun(index - 1) : isSingleDay(index - 1)) && hasTime
        if reader.word(index) == "at", reader.isClockToken(index + 1) { return !isOfNoun }
        guard let found = fragment(at: index), found.range.lowerBound == index else { return false }
        return completes(found.kind, schedule) && !(found.kind.isClock && hasTime)
            || reader.isJoint(index - 1) && (found.kind.repeats || found.kind.isTime)
            || reader.isWord(index, "every each") || !isFirst && reader.isWord(index, "until starting")
    }

    private func fragment(at index: Int) -> Fragment? { fragments.first { $0.range.contains(index) } }

    private func isTime(_ index: Int) -> Bool {
        if let found = fragment(at: index) { return found.kind != .filler && !reader.isClause(index) }
        // "the minutes of last Monday"
        let isPlainNoun = reader.unit(index) != nil && reader.word(index - 1) == "the"
        return WordRole.of(index, in: reader) == .name && !isPlainNoun || reader.lengthOfTime(index) != nil
            || reader.isYear(index)
            || reader.isWord(index, "x within since before after from in")
                && (reader.lengthOfTime(index + 1) != nil || reader.isYear(reader.skipping(index + 1, "before")))
    }

    private var hasTime: Bool { schedule.contains(where: \.kind.isTime) }
    private var hasDays: Bool { schedule.contains { $0.kind.isNamedDay || $0.kind.span?.unit ?? .year <= .day } }

    private func isHidden(_ index: Int) -> Bool { ranges.contains { $0.contains(index) } }

    private func isSingleDay(_ index: Int) -> Bool {
        fragment(at: index)?.kind.singleDay != nil || reader.word(index) == "yesterday"
    }

    /// Whether another task or schedule may begin after that word; not in "patients *and* staff".
    private func isBreak(_ index: Int) -> Bool {
        let joinsNouns = reader.isPlural(index - 1) && isNoun(index + 1) && !reader.isWord(index + 1, Verbs.all)
        return reader.isWord(index, "so but") || reader.isJoint(index) && !(joinsNouns && reader.isWord(index))
    }

    private func isNoun(_ index: Int) -> Bool {
        reader.isWord(index) && fragment(at: index) == nil && WordRole.of(index, in: reader) == .task
    }

    private func hasArticle(before index: Int, in part: Range<Int>) -> Bool {
        part.prefix(upTo: index).last { !isNoun($0) }.map { reader.isWord($0, "the a an my our") } ?? false
    }
}
