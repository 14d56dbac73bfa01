/// Questions and requests for information.
extension Sentence {
    /// Whether the sentence is a wh-question. "What about" and proposals with a time do not count.
    var isQuestion: Bool {
        let word = reader.word(opening)
        let base = word.split(separator: "'").first.map(String.init) ?? word
        guard Self.questionWords.contains(base) else { return false }
        if ["what", "how"].contains(base), reader.word(opening + 1) == "about" { return false }
        if proposalEnd(opening) != nil, signal.isFound { return false }
        guard base == "when" || base == "where" else { return true }
        if word != base || reader.isWord(opening + 1, Self.auxiliaries) { return true }
        // "When the build finishes, …" and "where possible" are conditions, not questions.
        return endsWithQuestionMark && !(opening..<range.upperBound).contains { reader.isMark($0, ",") }
    }

    /// Returns the position after the start of a proposal: "why don't we", "why not", "how about we", "what if we".
    func proposalEnd(_ index: Int) -> Int? { Self.proposals.end(in: reader, at: index) }

    /// A question that yes or no answers: "Is the call at 3?", "Do you like jazz?"
    var isYesNoQuestion: Bool {
        guard reader.isWord(opening, Self.auxiliaries), !hasTimeInFront else { return false }
        let next = reader.word(opening + 1)
        switch reader.word(opening) {
        case "do", "have", "may", "might", "don't":
            return Self.pronouns.contains(next) && !["it", "everyone", "someone"].contains(next)
        case "will": return !isVerbForm(opening + 1)
        default: return !next.isEmpty && next != "to" || endsWithQuestionMark
        }
    }

    /// "can you explain", "please tell me what", "do you know when".
    var asksForInformation: Bool {
        let index = politeEnd(opening) ?? opening
        if isCurious(opening) || isCurious(index) { return true }
        if reader.isWord(index, "explain describe define clarify elaborate understand explaining describing clarifying")
        {
            return true
        }
        return reader.isWord(index, "tell show list teach telling showing listing teaching") && asksToTell(index)
    }

    /// Whether the phrase asks for information: "do you know", "walk me through". "Let me know" counts only before a
    /// question word and without a schedule, because it can also ask for a message.
    private func isCurious(_ index: Int) -> Bool {
        guard let next = Self.curiosities.end(in: reader, at: index) else { return false }
        return reader.word(index) != "let" || isWhClause(next) && !isScheduled
    }

    /// Whether "tell" or "show" asks for information, as in "tell me why". "Tell Bob at 9", "tell me to drink" and
    /// "show me the numbers every Monday" ask for a schedule.
    private func asksToTell(_ index: Int) -> Bool {
        let object = reader.skipping(index + 1, "me us")
        // "once a day, at 6pm, tell me how many …"
        if isWhClause(object) { return !isScheduled }
        // "tell me tomorrow at 8 that it is garbage day"
        let isTimed = signal.covers(object) && !reader.word(object).hasSuffix("'s")
        guard reader.word(object) != "to", reader.word(index + 1) != "of", !isTimed else { return false }
        let isAsked =
            object > index + 1 || reader.isWord(index, "list listing")
            || reader.isWord(index, "show showing") && reader.isWord(object, "all my")
        return isAsked && !repeats && !(range.lowerBound..<opening).contains(where: signal.covers)
    }

    private func isWhClause(_ index: Int) -> Bool {
        let place = reader.skipping(index, "about more exactly")
        return reader.isWord(place, Self.questionWords) || reader.isWord(place, "if whether")
    }

    /// Whether the command has "every", "each" or an adverb of frequency before any relative clause.
    private var repeats: Bool {
        (opening..<range.upperBound).prefix { !reader.isWord($0, "that which who scheduled how") }.contains { index in
            signal.covers(index)
                && (reader.isWord(index, "every each weekdays weekends")
                    || Lexicon.frequency(reader.word(index)) != nil && reader.endsPhrase(index + 1))
        }
    }

    /// Whether a schedule is set apart from an embedded question; in "tell me which jobs run every day" it is part of it.
    private var isScheduled: Bool {
        hasTimeInFront
            || clauses.contains { signal.covers($0) && reader.mentions("every each daily hourly", in: $0..<$0 + 6) }
    }

    var hasTimeInFront: Bool {
        let before = reader.isMark(opening - 1, ",") ? opening - 2 : opening - 1
        return before >= range.lowerBound && signal.covers(before)
    }

    private static let questionWords = WordSet(
        "what why how who whom whose when where which whats hows wheres whens whos")

    static let auxiliaries = WordSet(
        """
        is are was were am do does did has have had will would can could should shall may might must isn't aren't wasn't weren't \
        doesn't didn't don't hasn't haven't won't wouldn't can't couldn't shouldn't
        """)

    private static let curiosities = PhraseTable(
        """
        do you know/remember|do you happen to know|help me/us understand|i'd like/love to know/understand
        i would like to know|i want/need to know/understand|i wonder|i was wondering what/when/how/why|walk me through
        can/could i know|let me/us know|let me see|any idea|i'm curious|give me an overview/explanation/example
        give me information/info/details|fill me in|enlighten me
        """)

    private static let proposals = PhraseTable(
        "why don't/can't we|why don't you/i|why not|how about we/you/i|what about/if we|what/how about if we")
}
