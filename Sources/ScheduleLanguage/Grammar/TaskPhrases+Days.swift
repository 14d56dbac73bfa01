internal import CivilTime

/// Days and times that belong to a noun of the task: "the *Friday* build", "an appointment *at 10am tomorrow*".
extension TaskPhrases {
    /// Time words that name a kind of object: "*weekend* staff", "the *Friday 5pm* class".
    func isLabel(_ words: Range<Int>) -> Bool {
        let (before, next) = (words.lowerBound - 1, words.upperBound)
        let isOrder = reader.isWord(next, Verbs.all) && reader.isWord(next + 1, "the a an my our me us it them")
        guard before >= 0, isNoun(next), !isOrder, !reader.mentions("every each", in: words) else { return false }
        // "staff *on the Friday* shift", "staff *on weekend* shifts"
        if WordRole.of(before + 1, in: reader) == .joint {
            let isPhrase = words.count == 3 ? reader.word(before + 2) == "the" : reader.isPlural(next)
            return isPhrase && isNoun(before) && !reader.isWord(next, Verbs.pure)
        }
        if reader.isWord(before, "of for to with on") || reader.isWord(before, Verbs.all) { return true }
        let followsAdjective = isNoun(before) && !reader.isPlural(before)
        if followsAdjective, reader.isPlural(next) { return true }
        return WordRole.of(max(followsAdjective ? before - 1 : before, 0), in: reader) == .article
    }

    /// Handles a day or a second time in the task, when the schedule has days of its own. The phrase is hidden if it
    /// clearly belongs to the task. If it is ambiguous, the prompt needs clarification.
    mutating func readDay(from start: Int) {
        guard hasDays, let phrase = dayPhrase(from: start) else { return }
        let words = phrase.words
        // Otherwise "at 10am" can be the time of "every Monday".
        let addsNoTime = hasTime || !phrase.hasClock
        if isLabel(words), addsNoTime {
            // "send *weekday* reminders every hour" may be meant for weekdays only.
            let mayLimit = !isDaily && words.count == 1 && reader.isWord(start - 1, Verbs.all)
            return mayLimit ? ask(words) : ranges.append(words)
        }
        let noun = reader.isWord(start - 1, "for of") ? start - 2 : start - 1
        guard noun > 0, isNoun(noun) || isLabel(words), !phrase.kinds.contains(where: \.repeats) else { return }
        guard phrase.kinds.contains(where: { $0.singleDay != nil }) else {
            let isSecondTime = hasTime && reader.word(start) == "at"
            if phrase.hasClock ? isSecondTime : isOfObject(start) { ask(words) }
            return
        }
        // "with a booking *at 10am tomorrow*"
        let isOwned = phrase.hasClock && reader.after(noun - 2, "with a|with an") != nil
        // "tomorrow" can limit "every hour" but not "every day".
        let cannotLimit = isDaily && isOfObject(start)
        if cannotLimit || isOwned, addsNoTime {
            ranges.append(words)
        } else if !completesSchedule(phrase) {
            ask(words)
        }
    }

    /// Adjacent fragments outside the schedule that name days and times.
    private struct DayPhrase {
        let words: Range<Int>
        let kinds: [Fragment.Kind]

        var hasClock: Bool { kinds.contains(where: \.isClock) }
    }

    private func dayPhrase(from start: Int) -> DayPhrase? {
        let others = fragments.filter { $0.range.lowerBound >= start && !schedule.contains($0) }
        let words = start..<others.reduce(start) { $1.range.lowerBound <= $0 ? $1.range.upperBound : $0 }
        let kinds = others.prefix { $0.range.upperBound <= words.upperBound }.map(\.kind)
        guard kinds.allSatisfy({ $0.isDay || $0.isClock || $0.isDayPart }), touchesSchedule(words) else { return nil }
        return DayPhrase(words: words, kinds: kinds)
    }

    private var hasDays: Bool { schedule.contains { $0.kind.isNamedDay || $0.kind.span?.unit ?? .year <= .day } }

    /// The word that introduces the nouns before this position: "prices *for* the trip in June".
    private func link(before start: Int) -> Int {
        (0..<start).last { !isNoun($0) && !reader.isWord($0, "the a an my our") } ?? 0
    }

    /// "prices for the trip *in June*"; not "run the backup *in June*"
    private func isOfObject(_ start: Int) -> Bool {
        if reader.word(start) == "of" { return true }
        let link = link(before: start)
        return reader.isWord(link, "with for of about") && link != schedule.range.upperBound
    }

    /// "list the meetings *tomorrow* every hour" runs tomorrow only.
    private func completesSchedule(_ phrase: DayPhrase) -> Bool {
        guard !isDaily, !phrase.hasClock, phrase.words.upperBound == schedule.range.lowerBound else { return false }
        let link = link(before: phrase.words.lowerBound)
        // "send tickets *to the concert* tomorrow every hour"
        let followsNounPhrase = reader.isWord(link, "to on in at") && reader.isWord(link + 1, "the a an")
        return !followsNounPhrase && !isOfObject(phrase.words.lowerBound)
    }
}
