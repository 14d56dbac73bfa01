internal import CivilTime

/// Phrases that cannot be scheduled because they are vague, past, impossible or dependent on an event.
///
/// Documented: schedule-language 3 and 5, point 11.
extension Reader {
    typealias RefusalFound = (refusal: Refusal, next: Int)

    /// Returns the error to report if the phrase at `index` turns out to be part of the schedule, and the next
    /// position.
    func unclear(_ index: Int) -> RefusalFound? {
        // "and bank holidays"
        if isWord(index, "on and"), let refusal = unknownDays(index + 1),
            let last = (index + 1...index + 4).first(where: { isWord($0, "holiday holidays vacation vacations") }),
            endsPhrase(last + 1) || isWord(last + 1, Verbs.all)
        {
            return (refusal, index + 2)
        }
        // Earlier rules have consumed all known day names, so these days are unknown: "on match days".
        if word(index) == "on", !word(index + 1).isEmpty, !isWord(index + 1, "every each"),
            let last = (index + 2...index + 3).first(where: {
                isWord($0, "day days night nights evenings mornings weeks weekends")
            }), ordinal(last - 1) != nil || !word(last - 1).isEmpty, !isWord(last - 1, "every each")
        {
            return (.unknownDays(quote(index + 1..<last + 1)), last + 1)
        }
        // "on payday", "on my birthday", where no date says which day that is
        let named = skipping(index + 1, "my our his her their")
        if word(index) == "on", ["day", "days"].contains(where: word(named).hasSuffix),
            WordRole.of(named, in: self) == .task,
            endsPhrase(named + 1) || isWord(named + 1, Verbs.all),
            !(0..<count).contains(where: { month($0) ?? ordinal($0) != nil })
        {
            return (.unknownDays(word(named)), named + 1)
        }
        // "every school night", "each match day"
        if isWord(index, "every each"), !word(index + 1).isEmpty, isWord(index + 2, "day night evening morning") {
            return (.unknownDays(quote(index + 1..<index + 3)), index + 3)
        }
        // "pack lunches school nights"; not "drive to work nights" or "plan date nights every Sunday"
        if isWord(index, Self.kindsOfDay), isWord(index + 1, "days nights evenings afternoons mornings"),
            !isWord(index - 1, Sentence.determiners), !isWord(index - 1, "to at from for about"),
            !(0..<count).contains(where: { $0 != index + 1 && namesDays($0) })
        {
            return (.unknownDays(quote(index..<index + 2)), index + 2)
        }
        // "Could you move the Friday sync to Thursday?"
        if word(index) == "to", index > 1, weekday(index + 1) != nil || isClockToken(index + 1),
            mentions("move change shift reschedule postpone", in: 0..<index)
        {
            return (.changeOfSchedule, index + 2)
        }
        return vague(index) ?? pastTime(index) ?? weekNumber(index) ?? eventTime(index)
    }

    /// Whether the token says on which days to run, unlike the "Friday" of "until Friday".
    private func namesDays(_ index: Int) -> Bool {
        guard !mentions("until through starting except", in: max(0, index - 3)..<index) else { return false }
        if case .date? = kind(index) { return true }
        return weekday(index) != nil || month(index) != nil || ordinal(index) != nil
            || unit(index).map { $0 >= .day || word(index - 2) == "in" } == true
            || isWord(index, "today tonight tomorrow daily nightly weekly monthly quarterly yearly annually")
            || isWord(index, "weekday weekdays weekend weekends")
            || isWord(index - 1, "every each this") && partOfDay(index) != nil
    }

    /// Whether parts of the day occur only in the task, as in "plan date nights".
    var hasOnlyKindsOfDay: Bool {
        let parts = (0..<count).filter { partOfDay($0) != nil || isWord($0, "tonight nightly weeknight weeknights") }
        return !parts.isEmpty
            && parts.allSatisfy { isWord($0 - 1, Self.kindsOfDay) && isWord($0, "nights evenings afternoons mornings") }
    }

    private static let kindsOfDay = WordSet(
        "school work working office game match gym practice training bin trash garbage bath date market shift class")

    /// Cron has no field for the week of the year, so it cannot express "in week 12" or "of even weeks".
    private func weekNumber(_ start: Int) -> RefusalFound? {
        let index = skipping(skipping(start, "in during of on"), "calendar iso")
        let parity = parity(index)
        let next = parity?.next ?? index + 1
        guard unit(parity == nil ? index : next) == .week, parity != nil || number(next).map({ $0 <= 53 }) == true,
            endsPhrase(next + 1)
        else { return nil }
        return (.inexact(quote(index..<next + 1)), next + 1)
    }

    private func pastTime(_ index: Int) -> RefusalFound? {
        // "the failed jobs from yesterday"
        if word(index) == "yesterday" {
            return isWord(index - 1, "from of") && index > 1 || isMark(index - 1, "-") ? nil : (.past, index + 1)
        }
        // "the last week of the month" counts within a month, but "last week" is in the past.
        guard isWord(index, "last past previous"), !Verbs.isPast(word(index - 1)),
            !isWord(index - 1, "the my our your from of for this every each and or"),
            isWord(index + 1, "night week month year morning evening")
                || weekday(index + 1).map({ !$0.isPlural }) ?? false,
            !isWord(index + 2, "of in every each monthly")
        else { return nil }
        return (.past, index + 2)
    }

    /// "from *last Friday*", "*for March 2025*", "*from 2023*"; not "on the last Friday" or "until 2025".
    func isPast(_ phrase: Range<Int>, today: CivilDate?) -> Bool {
        if isWord(phrase.lowerBound, "from for"), isYear(skipping(phrase.lowerBound + 1, "before")) { return true }
        let last = skipping(phrase.lowerBound, "since")
        if word(last) == "last" {
            return isWord(last - 1, "from of for since with") && phrase.contains(last + 1) && word(last + 1) != "time"
        }
        guard let today, let year = phrase.filter(isYear).compactMap(number).max() else { return false }
        let hasEnd = mentions("until through to ending", in: phrase) || mentions("for", in: phrase.dropFirst())
        return !hasEnd && (year, phrase.compactMap(month).max() ?? 12) < (today.year, today.month)
    }

    /// "2 days after the demo", "when the build finishes", "before lunch", "once it is done".
    private func eventTime(_ start: Int) -> RefusalFound? {
        if let next = eventClause(start) { return (.eventRelative, next) }
        let index = isWord(start + 1, "before after") ? skipping(start, Self.closely) : start
        let meal = skipping(index + 1, "the")
        if isWord(index, "at around during by over"), isWord(meal, Self.meals) { return (.vague, meal + 1) }
        // "2 days after the demo", "five business days before month end"
        let counted = amount(index)?.next ?? (number(index) == nil ? nil : dayNames(index + 1)?.next)
        if let counted, isWord(counted, "before after prior following into past ahead earlier early beforehand") {
            return (.eventRelative, counted + 1)
        }
        guard isWord(index, "before after following") else { return nil }
        let event = skipping(index + 1, "the my our each every a an his her their your this that any")
        let isEvent =
            event == index + 1
            ? isWord(event, "lunch breakfast dinner work school bed closing opening i it we they")
            : !word(event).isEmpty && month(event) == nil && weekday(event) == nil && unit(event) == nil
                && (!isWord(event, "end last first next weekend following start beginning")
                    || word(event + 1) == "shift")
        return isEvent ? (.eventRelative, event + 1) : nil
    }

    /// Words that begin a clause about something that has to happen first.
    private func eventClause(_ index: Int) -> Int? {
        switch word(index) {
        case "whenever", "upon", "unless", "assuming": return index + 1
        case "provided", "providing": return isWord(index + 1, "that the it it's there") ? index + 1 : nil
        // "check if the ticket is still open in 3 days"
        case "if" where isWord(index - 1, "check see ask know"): return nil
        case "if": return Sentence.courtesyPhrases.end(in: self, at: index) == nil ? index + 1 : nil
        case "while": return isWord(index - 1, "a the") ? nil : index + 1
        case "when" where isWord(index - 1, "that's") || isMark(index + 1, ":"): return nil
        case "when":
            return index > 0 || isWord(index + 1, "the a an my i it we someone our") ? index + 1 : nil
        // "each month that has five Fridays" is a condition, but "every Monday that rent is due" gives the subject.
        case "that", "which":
            let isNarrowing = isWord(index + 1, "has have is are falls fall isn't aren't contains contain")
            return isNarrowing && (unit(index - 1) ?? .second >= .day || weekday(index - 1) != nil) ? index + 1 : nil
        case "as": return after(index, "as soon as|as long as")
        case "in": return after(index, "in case")
        case "each", "every", "any": return word(index + 1) == "time" ? index + 2 : nil
        // "once the report is ready"; not "once a day", "once at noon"
        case "once": return isWord(index + 1, "the it i we they he she my our this that") ? index + 1 : nil
        default: return nil
        }
    }

    func beginsCondition(_ index: Int) -> Bool {
        eventClause(index) != nil && !isWord(index, "that which each every any")
    }

    /// Whether a condition with that word depends on the calendar: "Sunday", "the 1st", "a holiday"; not "since Sunday".
    func namesCalendarDay(_ index: Int) -> Bool {
        let isNamed =
            dayNames(index) != nil || month(index) ?? ordinal(index) != nil || holiday(index) != nil
            || isWord(index, "holiday holidays") || isYear(index)
        return isNamed && (!isWord(index - 1, "since last") || word(index - 2) == "the")
    }

    static let closely: StaticString = "right just straight immediately directly shortly"
    static let meals: StaticString =
        "overnight lunch dinner dinnertime breakfast teatime supper bedtime sunrise sunset dawn dusk brunch sundown"

    // MARK: Vague words

    func vague(_ index: Int) -> RefusalFound? {
        // "later tonight at 9"
        if word(index) == "later", isWord(index + 1, "tonight this") { return nil }
        // "some Tuesday in May"
        if word(index) == "some", weekday(index + 1)?.isPlural == false { return (.vague, index + 2) }
        if isWord(index, Self.vagueWords) { return isWord(index - 1, "for until too") ? nil : (.vague, index + 1) }
        if after(index, "very early|very late") != nil, partOfDay(index + 2) != nil { return (.vague, index + 3) }
        if word(index) == "at", ordinal(index + 1) == 1, word(index + 2) == "light" { return (.vague, index + 3) }
        // The months of a season ("in summer") depend on the country.
        if isWord(index, "in next this every each during"), isWord(index + 1, Self.seasons),
            endsPhrase(index + 2)
        {
            return (.clarify("season_not_said", "Which months does the season have there? Name them."), index + 2)
        }
        // "announce closing time"
        if word(index) == "closing", !isWord(index - 1, "at by until before around") { return nil }
        return Self.vaguePhrases.end(in: self, at: index).map { (.vague, $0) }
    }

    private static let vagueWords = WordSet(
        """
        soon later sometime sometimes regularly periodically occasionally often frequently eventually someday asap \
        whenever continuously constantly intermittently infrequently rarely seldom shortly anytime repeatedly \
        routinely recently randomly
        """)

    private static let vaguePhrases = PhraseTable(
        """
        from time to time|now and then/again|once in a while|every so often|at some point|some/same/closing time
        as needed/usual|at random/times|at this time|the usual time|at your convenience|in due course|or so|last thing
        random time/times/moment
        """)
}
