/// Words between a complete schedule and days or hours may exclude those: "every hour *closed* Mondays", "run it daily,
/// *skip it* on weekends". They do not if they are the task: "every hour *drink water* on Mondays".
extension FrameBuilder {
    /// The words before a fragment that may turn it into an exception.
    func possibleExclusion(before index: Int) -> Range<Int>? {
        guard limitsSchedule(items[index].kind), !items[index - 1].isWeak else { return nil }
        let gap = gap(before: index)
        let words = gap.filter { reader.tokens[$0].isSpaced && WordRole.of($0, in: reader) == .task }
        guard let first = words.first else { return nil }
        // "every hour *to stretch* between 9am and 5pm", "every hour *via Slack* on weekdays"
        if reader.mentions("to about for via by of", in: gap.prefix(upTo: first)) { return nil }
        if words.allSatisfy(confirms) { return nil }
        let isSetOff = reader.isJoint(gap.lowerBound)
        if isSetOff, isSecondClause(words, from: gap.lowerBound) { return first..<gap.upperBound }
        return words.count == 1 && !isTask(first, isSetOff: isSetOff) ? first..<gap.upperBound : nil
    }

    /// "remind me every hour, *keep quiet* on Sundays"; not "remind me every hour, *stretch* on weekdays".
    private func isSecondClause(_ words: [Int], from start: Int) -> Bool {
        if reader.hasTask(before: start, besides: items) { return true }
        return reader.hasTaskWords(0..<start, besides: items) && words.contains(where: excludes)
    }

    /// Whether the fragment names some of the days or hours on which the schedule so far runs.
    private func limitsSchedule(_ kind: Fragment.Kind) -> Bool {
        if kind.isWindow, frame.timeStep != nil { return true }
        guard kind.isDay, !kind.isStep else { return false }
        if frame.dayStep == .day || frame.timeStep != nil { return true }
        guard let days = frame.days, days.repetition != .single else { return false }
        return days.isGroup || !kind.isDaysOfWeek
    }

    /// Whether a single word is the task: "every 15 minutes *sync*", "every 5 minutes *healthcheck*".
    private func isTask(_ word: Int, isSetOff: Bool) -> Bool {
        if reader.isWord(word, Verbs.all), !isSetOff || reader.isWord(word + 1, "me us") { return true }
        guard !excludes(word), !reader.hasTask(before: word, besides: items) else { return false }
        // An unknown word may mean "only" as well as "except".
        return TaskNouns.base(of: reader.word(word)).map { !Self.excluding.contains($0) } ?? false
    }

    /// "every hour, *active* on weekdays", "every hour *automatically* on weekdays"
    private func confirms(_ word: Int) -> Bool {
        if reader.word(word).hasSuffix("ly") { return !reader.isWord(word, "rarely especially particularly") }
        return reader.isWord(word, "run runs running repeat repeating active enabled scheduled")
    }

    /// "closed", "unavailable", "off"
    private func excludes(_ word: Int) -> Bool {
        let text = reader.word(word)
        if text.hasSuffix("eed") { return false }
        if text.hasSuffix("ed") || text.hasSuffix("ly") { return true }
        return ["un", "non", "excl"].contains(where: text.hasPrefix) || Self.excluding.contains(text)
    }

    private static let excluding = WordSet(
        """
        absent asleep avoid avoiding away bar blackout break cancel close closing dark deactivate disable disregard \
        disregarding don't dormant down downtime drop dropping ex exc free freeze frozen gone halt hold idle ignore ignoring \
        inactive leave less minus mute muting never nil none nothing off offline omit out outside pause pausing quiet \
        resting save shut shutdown silence silent skip skipping sleep sleeping snooze stop stopping suppress suspend \
        suspending w wo
        """)
}
