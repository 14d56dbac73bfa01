/// Where a sentence really begins: behind greetings, names called, courtesies and times said in front.
extension Sentence {
    /// The place behind what stands there, if that is said in front of the sentence.
    func skipped(_ index: Int) -> Int? {
        if signal.covers(index) { return frontedTimeEnd(index) }
        if reader.isMark(index) || reader.tokens[index].kind == .opaque && index == range.lowerBound {
            return index + 1
        }
        if let next = Self.courtesyPhrases.end(in: reader, at: index) { return next }
        if reader.isWord(index, "no not") { return reader.isMark(index + 1, ",") ? index + 2 : nil }
        return reader.isWord(index, Self.courtesies) ? index + 1 : addressedEnd(index)
    }

    /// "Every Monday at 9, send …" skips the time; "Monday meeting is moved" and "Weekly report" do not, it is an attribute.
    private func frontedTimeEnd(_ start: Int) -> Int? {
        let end = (start..<range.upperBound).first { !signal.covers($0) } ?? range.upperBound
        let isAdverb = reader.isWord(start, Self.timeOpeners) || reader.number(start) != nil || end > start + 2
        let isFollowed =
            end == range.upperBound || reader.isMark(end)
            || [Verbs.pure, Verbs.finite, Verbs.finiteOrPlural, Self.pronouns, Self.courtesies]
                .contains { reader.isWord(end, $0) }
            || reader.isWord(end + 1, Self.determiners)
            // "daily *close tickets* stale for 14 days": two signs of an order
            || [reader.isWord(end, Verbs.all), reader.isPlural(end + 1), hasTaskPhrase].count(where: \.self) > 1
        return isAdverb || isFollowed ? end : nil
    }

    /// "Bob, send …": one or two words set off by a comma or colon that are no order themselves.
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

    /// Never called by name.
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
