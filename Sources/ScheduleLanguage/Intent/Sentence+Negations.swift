/// Detects sentences that forbid or cancel something.
///
/// "Stop", "cancel", "skip", "pause" and "hold off" are negations. "Don't forget", "don't let me miss" and "never mind,
/// …" are not. The real classifier's list differs in "pause" and "remove": see schedule-language 2.
extension Sentence {
    var isNegated: Bool { negation != nil }

    /// The positions of the words that make the sentence a negation.
    var negation: Range<Int>? {
        if isQuestion || asksForInformation { return nil }
        // "cancel orders unpaid for 2 days every hour" cancels no schedule.
        if reader.isWord(opening, "cancel suspend stop pause mute abort unsubscribe"), isRecurringTask,
            !reader.word(opening + 1).hasSuffix("ing"), !reader.isWord(opening + 1, "the my our")
        {
            return nil
        }
        let polite = politeEnd(opening).flatMap { !isHarmless(opening) && negates($0) ? $0 : nil }
        let command = polite ?? (negates(opening) ? opening : clauses.first(where: negatesLate))
        guard let start = command ?? (isRequest(opening) ? nil : negationOfStatement) else { return nil }
        return start..<(Self.negatorPhrases.end(in: reader, at: start) ?? reader.after(start, "turn off") ?? start + 1)
    }

    /// Whether a phrase only looks like a negation, as "don't forget" and "no worries" do.
    private func isHarmless(_ index: Int) -> Bool { Self.harmless.end(in: reader, at: index) != nil }

    /// Whether a command that starts at `index` forbids or ends something.
    private func negates(_ index: Int) -> Bool {
        guard range.contains(index), !isHarmless(index) else { return false }
        if reader.isWord(index, Self.negators) {
            // "Stop sign", "skip list", "pause menu"
            return !reader.isWord(index, "stop skip pause")
                || !reader.isWord(index + 1, "sign signs list lists menu light lights by")
        }
        if reader.word(index) == "no" {
            return range.contains(index + 1) && !reader.isMark(index + 1, ",.")
        }
        return Self.negatorPhrases.end(in: reader, at: index) != nil || endsSchedule(index)
    }

    /// "Delete my reminder", "turn off the alarm", "drop the weekly sync".
    private func endsSchedule(_ index: Int) -> Bool {
        guard
            reader.isWord(index, "delete remove disable drop clear kill end forget")
                || reader.after(index, "turn off") != nil
        else { return false }
        // "kill the stuck print jobs every hour" is a clean-up task, not a cancellation.
        let object = (index + 1...index + 5).prefix {
            !reader.isWord($0, "stuck old stale failed expired finished hung")
        }
        return object.contains {
            guard range.contains($0) else { return false }
            let isRepeated = Lexicon.frequency(reader.word($0)) != nil || reader.word($0) == "nightly"
            return reader.isWord($0, Self.scheduled) || isRepeated && !reader.endsPhrase($0 + 1)
        }
    }

    /// "…, don't", "but not today", "and never on Sundays": a negation that starts a clause of its own.
    private func negatesLate(_ index: Int) -> Bool {
        guard !isHarmless(index), !isException(index) else { return false }
        return reader.isWord(index, "don't never stop cancel") || reader.after(index, "do not") != nil
            || reader.after(index, "no don't") != nil || reader.word(index) == "not" && !isRequest(opening)
    }

    /// "every day but not on Sundays": a schedule with an exception.
    private func isException(_ index: Int) -> Bool {
        reader.isWord(index, "not never")
            && (reader.isWord(index + 1, "on in at during weekends weekdays only just")
                || Lexicon.weekday(reader.word(index + 1))?.isPlural == true)
    }

    /// Where the main clause of a statement is negated: "We don't ship on Fridays", "the office isn't open", "I no
    /// longer need it".
    private var negationOfStatement: Int? {
        // "I can't be trusted with keys, so remind me"
        if clauses.contains(where: { reader.word($0 - 1) == "so" && isRequest($0) }) { return nil }
        // "alert me if it's not 200"
        let end = (opening..<range.upperBound).first { isHarmless($0) || reader.isWord($0, "if whether who") }
        let found = (opening..<(end ?? range.upperBound)).first { index in
            let isNot =
                reader.word(index).hasSuffix("n't")
                || reader.isWord(index, "not never cannot dont doesnt isnt wont cant didnt")
                || reader.after(index, "no longer") != nil
            let isBesides =
                isException(index) && (reader.isWord(index - 1, "but and") || reader.isMark(index - 1, ","))
            return isNot && !isBesides && !(index == opening && isYesNoQuestion)
                || reader.isWord(index, "want need like") && reader.word(index + 1) == "to"
                    && reader.isWord(index + 2, "stop cancel skip pause")
        }
        return found.map { reader.after($0, "want to|need to|like to") ?? $0 }
    }

    private static let negators = WordSet(
        "don't dont never stop cancel skip pause avoid quit cease not halt suspend abort unsubscribe mute cannot neither unschedule stopped silence"
    )

    private static let negatorPhrases = PhraseTable(
        "do not|hold off|call off|no longer|no more|put off sending|get rid of|opt out|leave out|let's not|lets not|let us not"
    )

    private static let scheduled = WordSet(
        "reminder reminders alarm alarms schedule schedules job jobs notification notifications subscription meeting meetings appointment event events digest"
    )

    private static let harmless = PhraseTable(
        """
        don't/dont/never/mustn't/can't/not forget|do/must not forget|don't/dont let me/us/anyone|do not let me
        don't/never miss|do not miss/worry|don't fail/hesitate/worry/be|don't be late|never mind|nevermind
        no worries/problem/doubt/matter|not only/sure|why don't/not|can't/cannot wait|won't/can't/couldn't/don't you
        not to mention|if not|whether or not|no/not later/earlier than
        """)
}
