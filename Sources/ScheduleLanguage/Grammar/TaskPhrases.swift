internal import CivilTime

/// Finds time phrases that describe the task of a recurring schedule: "close tickets *stale for 14 days* every day".
///
/// The schedule is the unbroken run of fragments around the one that repeats. In the text on either side, a time phrase
/// belongs to the task when it labels a noun, is part of a modifier or a condition, or looks back in time.
struct TaskPhrases {
    /// The words to read as plain words of the task.
    var ranges: [Range<Int>] = []
    /// A request for clarification, set if a phrase could either describe the task or limit the schedule.
    private(set) var question: Refusal?
    let reader: Reader
    /// The current date, if known. A phrase that names an earlier month or year cannot limit the schedule.
    let today: CivilDate?
    let fragments: [Fragment]
    private(set) var schedule: ArraySlice<Fragment> = []

    init(reader: Reader, fragments: [Fragment], today: CivilDate?) {
        (self.reader, self.today) = (reader, today)
        self.fragments = Self.candidates(among: fragments, reader)
        schedule = findSchedule()
        guard !schedule.isEmpty else { return }
        for aside in self.fragments where !schedule.contains(aside) && isNoun(aside.range.lowerBound - 1) {
            if isTooShort(aside.kind) { ranges.append(aside.range) }
        }
        // A sentence that opens with its subject is a statement, whose verb must stay visible.
        guard !opensWithSubject else { return }
        if opensWithDaysOfObject { ask(schedule.range) }
        readClauses()
        for found in self.fragments.prefix(40) where !found.isWeak && !schedule.contains(found) {
            if !isHidden(found.range.lowerBound) { readDay(from: found.range.lowerBound) }
        }
        if opensWithTimeOfObject { ask(schedule.range) }
    }

    mutating func ask(_ range: Range<Int>) { question = .taskOrSchedule(reader.quote(range)) }

    // MARK: The schedule

    /// The fragments that may be part of the schedule.
    private static func candidates(among fragments: [Fragment], _ reader: Reader) -> [Fragment] {
        let stated = fragments.filter {
            !reader.isAttributive($0.kind, $0.range) || reader.month($0.range.upperBound - 1) != nil
        }
        // A leading frequency is the schedule if the prompt has no other: "*daily* close tickets …".
        let hasOther = stated.contains { $0.kind.repeats && !reader.word($0.range.lowerBound - 1).hasSuffix("ed") }
        guard !hasOther, reader.isWord(1, Verbs.all) || reader.isPlural(2) else { return stated }
        return fragments.filter { $0.range == 0..<1 && !stated.contains($0) } + stated
    }

    private func findSchedule() -> ArraySlice<Fragment> {
        let runs = fragments.indices.filter { fragments[$0].kind.repeats }.prefix(12).map(run)
        return runs.first { $0.contains(where: \.kind.isTime) } ?? runs.first { !isLabel($0.range) } ?? []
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
    func completes(_ kind: Fragment.Kind, _ run: ArraySlice<Fragment>) -> Bool {
        switch kind {
        case .minutes, .dayPart: return !run.contains(where: \.kind.isClock)
        case .times:
            // "*at 7* on weekdays and at 9 on weekends"
            let firstPart = run.prefix { !(run.range.lowerBound...$0.range.lowerBound).contains(where: isBreak) }
            return !firstPart.contains(where: \.kind.isTime)
        case .window, .step: return !run.contains(where: \.kind.isTime)
        case .zone, .except: return true
        case .days, .monthDays, .dates:
            let hasLongStep = run.contains { if case .step(let amount) = $0.kind { amount.unit > .day } else { false } }
            return hasLongStep && !run.contains(where: \.kind.isNamedDay)
        default: return false
        }
    }

    private var opensWithSubject: Bool {
        guard schedule.range.lowerBound > 0 else { return false }
        return reader.isPlural(0) || reader.isWord(0, Sentence.determiners)
    }

    /// "list orders placed *on weekends* every day"
    private var opensWithDaysOfObject: Bool {
        guard schedule.count(where: \.kind.repeats) > 1, schedule.first?.kind.isDaysOfWeek == true else { return false }
        let start = schedule.range.lowerBound
        return reader.isParticiple(start - 1) || (0..<start).contains(where: reader.beginsCondition)
    }

    /// "with a booking tomorrow *at 10am*, every Monday"
    private var opensWithTimeOfObject: Bool {
        let start = schedule.range.lowerBound
        guard isHidden(start - 1), isSingleDay(start - 1), schedule.first?.kind.isClock == true else { return false }
        return reader.isMark(reader.skipping(start, "at") + 1, ",")
    }

    var hasTime: Bool { schedule.contains(where: \.kind.isTime) }
    var isDaily: Bool { schedule.contains(where: \.kind.isDay) }

    /// Whether a duration would end before the second run, and so must describe the task: "swim *for 20 minutes* every
    /// Friday", "every Friday send the menu *for next week*".
    func isTooShort(_ kind: Fragment.Kind) -> Bool {
        guard let length = kind.span, !kind.repeats,
            let interval = schedule.filter(\.kind.repeats).compactMap(\.kind.span?.seconds).min()
        else { return false }
        return length.seconds <= interval
    }

    /// Whether no other task or schedule begins between the words and the schedule.
    func touchesSchedule(_ words: Range<Int>) -> Bool {
        let (own, isBefore) = (schedule.range, words.lowerBound < schedule.range.lowerBound)
        let otherSide = isBefore ? own.upperBound..<reader.count : 0..<own.lowerBound
        let edge = isBefore ? own.lowerBound - 1 : own.upperBound
        // With no task on the other side, a comma only sets the schedule off.
        let isSetOff = reader.isMark(edge, ",") && !otherSide.contains(where: isNoun)
        return stride(from: min(words.upperBound, own.upperBound), to: max(words.lowerBound, own.lowerBound), by: 1)
            .filter(isBreak).allSatisfy { isSetOff && $0 == edge }
    }

    // MARK: Words

    func fragment(at index: Int) -> Fragment? { fragments.first { $0.range.contains(index) } }

    func isNoun(_ index: Int) -> Bool {
        reader.isWord(index) && fragment(at: index) == nil && WordRole.of(index, in: reader) == .task
    }

    func isSingleDay(_ index: Int) -> Bool {
        fragment(at: index)?.kind.singleDay != nil || reader.word(index) == "yesterday"
    }

    private func isHidden(_ index: Int) -> Bool { ranges.contains { $0.contains(index) } }

    /// Whether another task or schedule may begin after that word.
    private func isBreak(_ index: Int) -> Bool {
        reader.isJoint(index) ? !joinsNouns(index) : reader.isWord(index, "so but")
    }

    /// "patients *and* staff"
    private func joinsNouns(_ index: Int) -> Bool {
        guard reader.isWord(index), reader.isPlural(index - 1) else { return false }
        return isNoun(index + 1) && !reader.isWord(index + 1, Verbs.all)
    }
}
