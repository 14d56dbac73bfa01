/// A prompt that has been classified and, if it is allowed, scheduled.
package struct ClassifiedPrompt {
    package let classification: Classification
    package let answer: ScheduleAnswer?
    private let prompt: ReadPrompt

    package init(_ request: ScheduleRequest) {
        prompt = ReadPrompt(request)
        classification = Classification(text: request.prompt, reason: prompt.reason)
        answer = classification.decision == .allow ? schedule(request, prompt).answer : nil
    }

    /// If the prompt is refused as a negation, the first words that cause it and their range of UTF-8 bytes. The words
    /// are always from the classifier's own lists.
    package var negation: (words: String, source: Range<Int>)? {
        guard classification.reason == .negated else { return nil }
        let reader = prompt.reader
        let sentences = Sentence.all(in: reader, signal: TemporalSignal(reader: reader, fragments: prompt.fragments))
        guard let range = sentences.compactMap(\.negation).first, let source = reader.source(of: range) else {
            return nil
        }
        let words = reader.quote(range)
        return (words.hasSuffix("n't") && !Sentence.auxiliaries.contains(words) ? "n't" : words, source)
    }

    /// Whether the real classifier may refuse the prompt, whatever ours decides. Its language model often takes a terse
    /// command for a statement. Documented: schedule-language 2.
    package var isRisky: Bool {
        let text = RiskyWords(classification.text)
        if text.hasNegation || text.asksForInformation { return true }
        let reader = prompt.reader
        guard let verb = Utterance(reader: reader, fragments: prompt.fragments).verbIndex else { return !text.isPolite }
        if RiskyWords.informationVerbs.contains(reader.word(verb)) { return true }
        return !text.isPolite && reader.after(verb, "send|remind|schedule|email|notify|set up") == nil
    }
}
