/// Finds time phrases that describe the task of a recurring schedule: "close tickets *stale for 14 days* every day".
///
/// The schedule is the unbroken run of fragments around the one that repeats. In the text on either side, a time phrase
/// belongs to the task when it is part of a modifier that follows the object, or when it looks back in time.
struct TaskPhrases {
    /// The words to read as plain words of the task.
    private(set) var ranges: [Range<Int>] = []
    /// Set when a phrase could as well limit the schedule.
    private(set) var question: Refusal?
    private let reader: Reader
    private let fragments: [Fragment]
    private var schedule: ArraySlice<Fragment> = []

    init(reader: Reader, fragments: [Fragment]) {
        self.reader = reader
        let said = fragments.filter {
            !reader.isAttributive($0.kind, $0.range) || reader.month($0.range.upperBound - 1) != nil
        }
        // "*daily* close tickets …": with no other schedule, a word of frequency in front is one.
        let hasOther = said.contains { $0.kind.repeats && !reader.word($0.range.lowerBound - 1).hasSuffix("ed") }
        let isFronted = !hasOther && (reader.isWord(1, Verbs.all) || reader.isPlural(2))
        self.fragments = (isFronted ? fragments.filter { $0.range == 0..<1 && !said.contains($0) } : []) + said
        let runs = self.fragments.indices.filter { self.fragments[$0].kind.repeats }.prefix(12).map(run)
        schedule = runs.first { $0.contains(where: \.kind.isTime) } ?? runs.first ?? []
        guard let start = schedule.first?.range.lowerBound, let end = schedule.last?.range.upperBound else { return }
        for aside in self.fragments
        where !schedule.contains(aside) && isNoun(aside.range.lowerBound - 1) && isTooShort(aside.kind) {
            ranges.append(aside.range)
        }
        // A sentence that opens with its subject is a statement, whose verb must stay visible.
        if reader.isPlural(0) && start > 0 || reader.isWord(0, Sentence.determiners) && start > 0 { return }
        // "list orders placed *on weekends* every day"
        if schedule.count(where: \.kind.repeats) > 1, schedule.first?.kind.isDaysOfWeek == true, isParticiple(start - 1)
        {
            ask(start..<end)
        }
        for side in [0..<start, end..<reader.count] {
            for part in side.split(whereSeparator: { reader.isMark($0, ",;.!?") && fragment(at: $0) == nil }) {
                read(part.lowerBound..<part.upperBound)
            }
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
        case .times, .window, .step: !run.contains(where: \.kind.isTime)
        case .zone, .except: true
        case .days, .monthDays, .dates:
            !run.contains(where: \.kind.isNamedDay)
                && run.contains { if case .step(let amount) = $0.kind { amount.unit > .day } else { false } }
        default: false
        }
    }

    private mutating func read(_ part: Range<Int>) {
        let modifier = part.first { beginsModifier($0, in: part) }
        guard let time = ((modifier.map { $0 + 1 } ?? part.lowerBound)..<part.upperBound).first(where: isTime) else {
            return
        }
        let end = (time..<part.upperBound).first { resumesSchedule($0, isFirst: $0 == time) } ?? part.upperBound
        guard end > time else { return }
        let kind = fragment(at: time)?.kind ?? .filler
        guard let modifier else {
            if part.prefix(upTo: time).contains(where: isNoun), cannotLimit(time..<end) {
                ranges.append(time..<end)
            } else if mayDescribeObject(kind, at: time, in: part) {
                ask(time..<end)
            }
            return
        }
        // "if Friday is a holiday" decides whether the job runs.
        if reader.isWord(modifier, "if when whenever"), !cannotLimit(time..<end), reader.word(time) != "for" { return }
        // "the sales dashboard for 14 days" may be a compound noun.
        let isCompound = !isClause(modifier) && !isParticiple(modifier) && hasArticle(before: modifier, in: part)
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
        if reader.isWord(index, "if when whenever whether") { return true }
        guard index > part.lowerBound + 1, isNoun(index - 1) else { return false }
        if isClause(index) || reader.isWord(index, "ending coming") && reader.isPlural(index - 1) { return true }
        guard isNoun(index) || reader.isWord(index, "early late"), !reader.isPlural(index),
            !reader.isWord(index, "out off back outside inside"),
            !reader.word(index).hasSuffix("ly")
        else { return false }
        return isParticiple(index) || reader.isWord(index - 2, "any every each")
            || reader.isPlural(index - 1) && !reader.isWord(index, Sentence.wanted)
    }

    /// Whether the phrase looks back, compares, measures the activity or names what the object is for.
    private func cannotLimit(_ phrase: Range<Int>) -> Bool {
        let start = phrase.lowerBound
        if isYear(reader.skipping(start + 1, "before")), reader.isWord(start, "from for") { return true }
        switch fragment(at: start)?.kind {
        case .moments?, .elapsed?:
            return reader.isWord(start, "for in") || reader.isWord(start - 1, "for of")
                || reader.word(start - 3) == "with"
                || isNoun(start - 1) && !reader.isJoint(start - 2) && schedule.contains(where: \.kind.isDay)
        case .period(_, ahead: 1)?, .months?: return reader.word(start) == "for" && isNoun(start - 1)
        case .refusal? where reader.word(start) == "for": return false
        case nil, .refusal?:
            return phrase.contains {
                reader.isWord($0, "yesterday") || reader.lengthOfTime($0) != nil || isYear($0)
                    || reader.isWord($0, "last past previous") && reader.unit($0 + 1) != nil
            } && !phrase.contains { reader.isWord($0, "before after of every") && !isYear($0 + 1) }
        case let kind?: return isTooShort(kind)
        }
    }

    /// Over before a second run: "swim *for 20 minutes* every Friday", "every Friday send the menu *for next week*".
    private func isTooShort(_ kind: Fragment.Kind) -> Bool {
        guard let length = kind.span, !kind.repeats,
            let interval = schedule.filter(\.kind.repeats).compactMap(\.kind.span?.minutes).min()
        else { return false }
        return length.minutes <= interval
    }

    /// "archive mail stale *for 14 days*", "list people with birthdays *in April*", "… and keep it *for 14 days*"; not
    /// "take the pills *for 14 days*".
    private func mayDescribeObject(_ kind: Fragment.Kind, at time: Int, in part: Range<Int>) -> Bool {
        let isBehindTask = (schedule.first?.range.lowerBound ?? 0) > 0 || kind.span == nil
        let isOtherDeed =
            reader.beginsDeed(part) || isBehindTask && reader.isWord(part.lowerBound, Verbs.all) && part.lowerBound > 0
        if kind.isLength, isOtherDeed || time == part.lowerBound && (0..<time).contains(where: isClause) { return true }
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
        let isOfNoun = isFirst && isNoun(index - 1) && schedule.contains(where: \.kind.isClock)
        if reader.word(index) == "at", reader.isClockToken(index + 1) { return !isOfNoun }
        guard let found = fragment(at: index), found.range.lowerBound == index else { return false }
        return completes(found.kind, schedule) || reader.isJoint(index - 1) && (found.kind.repeats || found.kind.isTime)
            || reader.isWord(index, "every each") || !isFirst && reader.isWord(index, "until starting")
    }

    private func fragment(at index: Int) -> Fragment? { fragments.first { $0.range.contains(index) } }

    private func isTime(_ index: Int) -> Bool {
        if let found = fragment(at: index) { return found.kind != .filler && !isClause(index) }
        return WordRole.of(index, in: reader) == .name || reader.lengthOfTime(index) != nil || isYear(index)
            || reader.isWord(index, "x within since before after from in")
                && (reader.lengthOfTime(index + 1) != nil || isYear(reader.skipping(index + 1, "before")))
    }

    private func isYear(_ index: Int) -> Bool { reader.number(index).map((1970...2099).contains) ?? false }

    private func isClause(_ index: Int) -> Bool {
        reader.isWord(index, "that which who whose whom where if when whenever whether not without")
            || reader.after(index, "with no") != nil
    }

    private func isNoun(_ index: Int) -> Bool {
        reader.isWord(index) && fragment(at: index) == nil && WordRole.of(index, in: reader) == .thing
    }

    private func isParticiple(_ index: Int) -> Bool {
        reader.word(index).hasSuffix("ed") && !reader.word(index).hasSuffix("eed") && !reader.isPlural(index + 1)
            || reader.word(index).hasSuffix("ing") && reader.isPlural(index - 1) || reader.word(index).hasSuffix("due")
            || reader.isWord(index, "bought sold sent paid made left taken written held")
            || reader.word(index).hasPrefix("un") && !reader.word(index).hasPrefix("uni") && !reader.isPlural(index + 1)
    }

    private func hasArticle(before index: Int, in part: Range<Int>) -> Bool {
        part.prefix(upTo: index).last { !isNoun($0) }.map { reader.isWord($0, "the a an my our") } ?? false
    }
}
