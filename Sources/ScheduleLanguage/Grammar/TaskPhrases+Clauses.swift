internal import CivilTime

/// Time phrases in the task's modifiers and conditions: "tickets *stale for 14 days*", "*if it failed last week*".
extension TaskPhrases {
    /// Examines each clause before and after the schedule. Clauses are separated by punctuation.
    mutating func readClauses() {
        for side in [0..<schedule.range.lowerBound, schedule.range.upperBound..<reader.count] {
            for part in side.split(whereSeparator: { reader.isMark($0, ",;.!?") && fragment(at: $0) == nil }) {
                let condition = part.first(where: reader.beginsCondition)
                if let condition { readCondition(condition..<part.upperBound) }
                read(part.lowerBound..<(condition ?? part.upperBound))
            }
        }
    }

    // MARK: Conditions

    /// Hides a condition that the job checks when it runs: "unless the build passed in the last hour". "Unless it is
    /// Sunday" would change when it runs, so it stays visible and leads to a request for clarification.
    private mutating func readCondition(_ rest: Range<Int>) {
        let opener = rest.lowerBound
        let clause = opener..<(rest.dropFirst().first { resumesSchedule($0, isFirst: false) } ?? rest.upperBound)
        let hasTask = (0..<reader.count).contains { isNoun($0) && !clause.contains($0) }
        guard hasTask, isCheckedByTask(clause, isLast: clause == rest), !clause.contains(where: reader.namesCalendarDay)
        else { return }
        ranges.append((reader.word(opener - 1) == "except" ? opener - 1 : opener)..<clause.upperBound)
    }

    private func isCheckedByTask(_ clause: Range<Int>, isLast: Bool) -> Bool {
        if let time = clause.dropFirst().first(where: isTime) {
            return reader.word(time) == "for" || cannotLimit(time..<clause.upperBound)
        }
        guard clause.count > 3, hasTime || isLast else { return false }
        return !reader.mentions("when whenever once while soon it it's i i'm we we're", in: clause)
    }

    // MARK: Modifiers

    private mutating func read(_ part: Range<Int>) {
        let modifier = part.first { beginsModifier($0, in: part) }
        let start = modifier.map { $0 + 1 } ?? part.lowerBound
        guard let time = (start..<part.upperBound).first(where: isTime) else { return }
        let end = (time..<part.upperBound).first { resumesSchedule($0, isFirst: $0 == time) } ?? part.upperBound
        guard end > time else { return }
        if let modifier {
            if mayLimit(time..<end, behind: modifier, in: part) { ask(time..<end) }
            return ranges.append(modifier..<end)
        }
        let followsObject = part.prefix(upTo: time).contains(where: isNoun) && !reader.isWord(time - 1, "me us")
        if followsObject, cannotLimit(time..<end) {
            ranges.append(time..<end)
        } else if mayDescribeObject(at: time, in: part) {
            ask(time..<end)
        }
    }

    /// A clause, a participle after a noun ("data *unused*") or any word after a complete object ("tickets *stale*").
    private func beginsModifier(_ index: Int, in part: Range<Int>) -> Bool {
        if reader.isWord(index, "if whether") { return true }
        guard index > part.lowerBound + 1, isNoun(index - 1) else { return false }
        if reader.isClause(index) { return true }
        let followsPlural = reader.isPlural(index - 1)
        if followsPlural, reader.isWord(index, "ending coming") { return true }
        guard mayBeAdjective(index) else { return false }
        if reader.isParticiple(index) || reader.isWord(index - 2, "any every each") { return true }
        return followsPlural && !reader.isWord(index, Sentence.wanted)
    }

    private func mayBeAdjective(_ index: Int) -> Bool {
        guard isNoun(index) || reader.isWord(index, "early late"), !reader.isPlural(index) else { return false }
        let isAdverb = reader.isWord(index, "out off back outside inside") || reader.word(index).hasSuffix("ly")
        return !isAdverb
    }

    /// Whether a phrase that follows a modifier could also limit the schedule.
    private func mayLimit(_ phrase: Range<Int>, behind modifier: Int, in part: Range<Int>) -> Bool {
        let time = phrase.lowerBound
        if reader.isWord(time, "until starting"), !isNoun(time - 1) { return true }
        // "the sales dashboard for 14 days" may be a compound noun.
        guard !reader.isClause(modifier), !reader.isParticiple(modifier), hasArticle(before: modifier, in: part) else {
            return false
        }
        let isOneDay = kind(at: time).isNamedDay && !kind(at: time).repeats
        return !isOneDay && !cannotLimit(phrase)
    }

    /// Whether the phrase cannot limit the schedule, because it is in the past or gives an age, the length of the
    /// activity or a date of the task's object.
    private func cannotLimit(_ phrase: Range<Int>) -> Bool {
        let start = phrase.lowerBound
        if reader.isPast(phrase, today: today) { return true }
        switch fragment(at: start)?.kind {
        case .moments?, .elapsed?: return datesObject(start)
        case .period(_, ahead: 1)?, .months?: return reader.word(start) == "for" && isNoun(start - 1)
        case .refusal? where reader.isWord(start, "for until"): return false
        case nil, .refusal?: return phrase.contains(where: beginsAge) && !phrase.contains(where: refersToEvent)
        case let kind?: return isTooShort(kind)
        }
    }

    /// "the menu *for tomorrow*", "with a booking *tomorrow*", "every day list the meetings *tomorrow*"
    private func datesObject(_ start: Int) -> Bool {
        if reader.isWord(start, "for in") || reader.isWord(start - 1, "for of") { return true }
        if reader.after(start - 3, "with a|with an") != nil { return true }
        guard isNoun(start - 1), !reader.isJoint(start - 2) else { return false }
        return isDaily && touchesSchedule(start..<start + 1)
    }

    /// "30 days", "2023", "yesterday", "last week"
    private func beginsAge(_ index: Int) -> Bool {
        if reader.lengthOfTime(index) != nil || reader.isYear(index) { return true }
        if reader.isWord(index, "last past previous") { return reader.unit(index + 1) != nil }
        return reader.word(index) == "yesterday"
    }

    /// "2 days *before* the launch"; not "*before* 2024"
    private func refersToEvent(_ index: Int) -> Bool {
        reader.isWord(index, "before after of every") && !reader.isYear(index + 1)
    }

    // MARK: Phrases that may belong to either

    /// "archive mail stale *for 14 days*", "list people with birthdays *in April*", "… and keep it *for 14 days*"; not
    /// "take the pills *for 14 days*".
    private func mayDescribeObject(at time: Int, in part: Range<Int>) -> Bool {
        let kind = kind(at: time)
        let followsClause = time == part.lowerBound && (0..<time).contains(where: reader.isClause)
        if kind.isLength, followsClause || isOtherAction(part, kind) { return true }
        guard time > part.lowerBound + 1, isNoun(time - 1) else { return false }
        // "list bookings *from June*"
        if case .start = kind {
            return reader.isPlural(time - 1) && reader.month(time + 1) != nil && fragment(at: time)?.range.count == 2
        }
        // "people *with* birthdays"
        let preposition = (part.lowerBound..<time).last {
            reader.isPlural($0 - 1) && reader.isWord($0, "in on under with")
        }
        guard kind.isLength else {
            if reader.after(time, "for this") != nil { return true }
            return preposition == time - 2 && kind != .filler
        }
        guard time > part.lowerBound + 2 else { return false }
        return preposition != nil || reader.after(time, "for the") != nil || endsInAdjective(before: time, in: part)
    }

    /// "… *and keep it* for 14 days"
    private func isOtherAction(_ part: Range<Int>, _ kind: Fragment.Kind) -> Bool {
        if reader.beginsAction(part) { return true }
        let followsTask = schedule.range.lowerBound > 0 || kind.span == nil
        return followsTask && part.lowerBound > 0 && reader.isWord(part.lowerBound, Verbs.all)
    }

    /// "archive *mail stale* for 14 days": two words without an article, of which the second may be an adjective.
    private func endsInAdjective(before time: Int, in part: Range<Int>) -> Bool {
        guard isNoun(time - 2), !reader.isWord(time - 2, Verbs.pure) else { return false }
        return !reader.isPlural(time - 1) && !hasArticle(before: time, in: part)
    }

    // MARK: Words

    /// Whether this or another schedule continues at `index`. `isFirst` is true at the first word of the time phrase.
    private func resumesSchedule(_ index: Int, isFirst: Bool) -> Bool {
        if reader.word(index) == "at", reader.isClockToken(index + 1) {
            let isOfNoun = isFirst ? isNoun(index - 1) : isSingleDay(index - 1)
            return !(isOfNoun && hasTime)
        }
        guard let found = fragment(at: index), found.range.lowerBound == index else { return false }
        if reader.isWord(index, "every each") { return true }
        if !isFirst, reader.isWord(index, "until starting") { return true }
        if reader.isJoint(index - 1), found.kind.repeats || found.kind.isTime { return true }
        let isSecondTime = found.kind.isClock && hasTime
        return !isSecondTime && completes(found.kind, schedule)
    }

    private func kind(at index: Int) -> Fragment.Kind { fragment(at: index)?.kind ?? .filler }

    private func isTime(_ index: Int) -> Bool {
        if let found = fragment(at: index) { return found.kind != .filler && !reader.isClause(index) }
        // "the minutes of last Monday"
        let isPlainNoun = reader.unit(index) != nil && reader.word(index - 1) == "the"
        if !isPlainNoun, WordRole.of(index, in: reader) == .name { return true }
        if reader.lengthOfTime(index) != nil || reader.isYear(index) { return true }
        guard reader.isWord(index, "x within since before after from in") else { return false }
        return reader.lengthOfTime(index + 1) != nil || reader.isYear(reader.skipping(index + 1, "before"))
    }

    private func hasArticle(before index: Int, in part: Range<Int>) -> Bool {
        part.prefix(upTo: index).last { !isNoun($0) }.map { reader.isWord($0, "the a an my our") } ?? false
    }
}
