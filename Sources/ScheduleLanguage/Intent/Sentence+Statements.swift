/// Detects statements, which have a subject and a finite verb.
extension Sentence {
    /// "The meeting is …", "We ship …", "Will called …". A time alone is not a subject: "tomorrow works".
    var isStatement: Bool {
        if reader.isWord(opening, Self.subordinators) { return hasStatementBehindComma }
        if reader.isWord(opening, Self.pronouns) { return opening + 1 < range.upperBound }
        return hasFiniteVerb || isAboutTime
    }

    /// "Tomorrow is Friday" is a statement, but "Tomorrow is fine" and "Friday works" only accept a proposal.
    private var isAboutTime: Bool {
        guard hasTimeInFront || signal.covers(opening),
            let verb = (opening..<range.upperBound).first(where: { !signal.covers($0) }),
            reader.isWord(verb, "is was isn't wasn't")
        else { return false }
        return !reader.mentions(
            "fine good great ok okay better best perfect possible works alright ideal free open",
            in: verb + 1..<verb + 4)
    }

    /// "When it rains, we stay at home on Mondays", "When it rains, the kids are at home".
    private var hasStatementBehindComma: Bool {
        clauses.contains { clause in
            reader.isWord(clause, Self.pronouns)
                || reader.isMark(clause - 1, ",") && reader.isWord(clause, "the my our")
                    && (clause..<min(clause + 6, range.upperBound)).contains(where: isFinite)
        }
    }

    /// Whether the main clause has a finite verb whose subject is not just a time.
    var hasFiniteVerb: Bool {
        var hasSubject = false
        for index in opening..<range.upperBound {
            if signal.covers(index) {
                // "insulin 10pm every night, I keep forgetting"
                if hasSubject, reader.isMark(index + 1, ","), reader.isWord(index + 2, "i we") { return false }
                continue
            }
            // The verb of a relative clause is not the sentence's: "the job that runs every night failed".
            let isRelative =
                index > opening && reader.isWord(index, "that which who")
                || index > opening + 1 && reader.isWord(index - 1, "that which who")
            if isRelative { continue }
            // "The meeting's at 3", "Bob's out"; not "dinner at Mario's on Friday"
            if reader.word(index).hasSuffix("'s"),
                !reader.mentions("at to from by near", in: index - 2..<index),
                reader.isWord(index + 1, "at on in out off not always usually coming going here over due been every")
            {
                return true
            }
            if index > opening, reader.isWord(index, "if whether because when while unless how what why before after") {
                return false
            }
            if isFinite(index), hasSubject { return true }
            if !reader.isMark(index) { hasSubject = true }
        }
        return false
    }

    /// Whether the word is a verb with a subject before it, as far as its form and neighbours tell.
    func isFinite(_ index: Int) -> Bool {
        guard range.contains(index) else { return false }
        let word = reader.word(index)
        if word.hasSuffix("ed"), Verbs.finite.contains(word) || Verbs.isPast(word) { return !isParticiple(index) }
        // "Will called", "on 3 May"
        if reader.isWord(index, "will may might must should") {
            return index > opening && !reader.isWord(index - 1, "to with for about the in and")
                && (reader.isWord(index + 1, "be have not never probably also always only")
                    || reader.isWord(index + 1, Verbs.all) || reader.isWord(index + 1, Verbs.plain)
                    || signal.covers(index + 1))
        }
        if Verbs.finite.contains(word) { return !reader.isWord(index - 1, "to the a an my") }
        if Verbs.isThirdPerson(word) || Verbs.finiteOrPlural.contains(word)
            || reader.isWord(index, "covers drives notes")
        {
            return isVerbByNeighbours(index)
                || Self.onlyVerbs.contains(String(word.dropLast())) && signal.covers(index + 1)
        }
        return Verbs.plain.contains(word) && isBehindPlural(index)
    }

    /// Verbs whose -s form cannot be a plural noun: "Amazon delivers on Sundays".
    private static let onlyVerbs = WordSet(
        "remind send create execute generate deliver publish submit arrange organize verify announce buy bring keep remove begin attend join meditate calculate eat"
    )

    /// Whether an -ed word is a participle rather than a past tense: "the scheduled report", "a list of closed
    /// tickets".
    private func isParticiple(_ index: Int) -> Bool {
        // "archive completed", "flush expired sessions"
        if index == opening + 1, reader.isWord(opening, Verbs.all) {
            let isBeforeNoun =
                reader.isWord(index + 1) && !signal.covers(index + 1)
                && !reader.isWord(index + 1, "at on in by for to with from after before without successfully again")
            if isBeforeNoun || reader.isWord(opening, Verbs.pure) { return true }
        }
        if isNote, !Verbs.finite.contains(reader.word(index)), comesAgain(behind: index) { return true }
        return index == opening || reader.word(index - 1).hasSuffix("'s")
            || reader.isWord(index - 1, "the a an my our all any of and be to every each for with about")
    }

    /// Whether the sentence is written as a note, without a leading article: "floors mopped daily", "thank-you emails
    /// to new donors", but not "*the* shop closed every day".
    private var isNote: Bool { !reader.isWord(opening, Self.determiners) && !reader.isWord(opening, Self.pronouns) }

    /// Whether a recurring time follows, which makes a past tense unlikely: "list printed every weekday", "kids fetched
    /// from school daily".
    private func comesAgain(behind index: Int) -> Bool {
        guard let time = (index + 1..<range.upperBound).first(where: signal.covers),
            time == index + 1 || reader.isWord(index + 1, "to from for by in with")
        else { return false }
        return reader.isWord(time, "every each") || reader.frequency(time) != nil
            || reader.weekday(reader.skipping(time, "on"))?.isPlural == true
    }

    /// A word that may be a plural noun is a verb if a subject precedes it and a determiner, a preposition or a time
    /// follows.
    private func isVerbByNeighbours(_ index: Int) -> Bool {
        guard index > range.lowerBound, !reader.isWord(index - 1, Self.determiners),
            !reader.isWord(index - 1, "to of and for or weekly daily monthly all"),
            reader.number(index - 1) == nil, !signal.covers(index - 1)
        else { return false }
        // In "reminder texts to patients every Monday", "texts" is a noun.
        let sent: StaticString = "emails mails texts messages calls notes posts notices invites alerts"
        if isNote, reader.word(index + 1) == "to", reader.isWord(index, sent) { return false }
        if reader.isWord(index + 1, "the a an my our your his her me us him them it to up out off down") { return true }
        return reader.isWord(index, Verbs.finiteOrPlural)
            && (!range.contains(index + 1) || reader.isMark(index + 1) || signal.covers(index + 1)
                || reader.isWord(index + 1, "at on in for with from by"))
    }

    /// "Trains leave", "Bob and Alice meet", "students have".
    private func isBehindPlural(_ index: Int) -> Bool {
        let before = reader.word(index - 1)
        guard index > opening, !before.isEmpty, !signal.covers(index - 1) else { return false }
        let isPair = index - 3 >= opening && reader.word(index - 2) == "and" && reader.tokens[index - 1].isCapitalised
        return reader.isPlural(index - 1) && before.utf8.count > 3 && !Self.pronouns.contains(before) || isPair
            || reader.isWord(index - 1, "we they i you") && index - 1 > opening
                && !reader.isWord(index - 2, "that which if when what how")
    }

    /// Whether the word is a finite verb, or a base form after a pronoun or "not".
    func isVerbForm(_ index: Int) -> Bool {
        !signal.covers(index)
            && (isFinite(index) || reader.isWord(index, Verbs.all) && reader.isWord(index - 1, "we you i not"))
    }
}
