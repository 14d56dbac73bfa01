/// Finds where a sentence's main clause starts, after greetings, names, polite words and leading time phrases.
extension Sentence {
    /// Returns the position after the introductory word or phrase at `index`, or nil if there is none.
    func skipped(_ index: Int) -> Int? {
        if signal.covers(index) { return frontedTimeEnd(index) }
        if reader.isMark(index) || reader.tokens[index].kind == .opaque && index == range.lowerBound {
            return index + 1
        }
        if let next = Self.courtesyPhrases.end(in: reader, at: index) { return next }
        if reader.isWord(index, "no not") { return reader.isMark(index + 1, ",") ? index + 2 : nil }
        return reader.isWord(index, Self.courtesies) ? index + 1 : addressedEnd(index)
    }

    /// Skips a leading time phrase ("Every Monday at 9, send …"), unless it describes a noun ("Monday meeting is
    /// moved", "Weekly report").
    private func frontedTimeEnd(_ start: Int) -> Int? {
        let end = (start..<range.upperBound).first { !signal.covers($0) } ?? range.upperBound
        let isAdverb = reader.isWord(start, Self.timeOpeners) || reader.number(start) != nil || end > start + 2
        let isFollowed =
            end == range.upperBound || reader.isMark(end)
            || [Verbs.pure, Verbs.finite, Verbs.finiteOrPlural, Self.pronouns, Self.courtesies]
                .contains { reader.isWord(end, $0) }
            || reader.isWord(end + 1, Self.determiners)
            // Two of these three signs of a command are enough: "daily *close tickets* stale for 14 days".
            || [reader.isWord(end, Verbs.all), reader.isPlural(end + 1), hasTaskPhrase].count(where: \.self) > 1
        return isAdverb || isFollowed ? end : nil
    }

    /// Skips the person addressed, as in "Bob, send …". That is one or two words before a comma or colon that are not a
    /// command.
    private func addressedEnd(_ index: Int) -> Int? {
        guard
            let end = (index + 1...index + 2).first(where: {
                range.contains($0) && reader.isMark($0, ",:") && !signal.covers($0)
            }), !reader.isWord(index, Verbs.all)
        else { return nil }
        let isName = (index..<end).allSatisfy { place in
            reader.isWord(place) && !signal.covers(place) && !reader.isWord(place, Self.speaking)
                && !reader.isWord(place, Self.pronouns) && !reader.word(place).hasSuffix("ing")
        }
        return isName ? end + 1 : nil
    }

    /// Words that are never the name of the person addressed.
    private static let speaking: StaticString =
        "reminder don't never stop what who when where why how which not no"

    static let courtesies = WordSet(
        """
        please kindly hey hi hello ok okay so well and also just yo alright then thanks now actually siri alexa but yes yeah yep sure \
        sorry maybe perhaps btw fyi cool great right oh um uh hmm cortana dear anyway again instead first finally quickly always
        """)

    static let courtesyPhrases = PhraseTable(
        """
        hi/hey/hello there|good morning/afternoon/evening|never mind|nevermind|by the way|excuse me
        no problem/worries/wait|thank you|thanks a lot|hey/ok google|if possible|if you can/could/would
        if you don't mind|if it's not too much trouble|if it is not too much trouble|if that's ok|when you get a chance
        for me|as a reminder|not to worry|wait|scratch that|don't worry|don't worry about it|forget it/that
        """)

    private static let timeOpeners = WordSet(
        """
        on at in by from until every each all tomorrow today tonight yesterday once twice after before starting beginning during next \
        last this for since within between over now through first half
        """)
}
