/// A prompt that has been classified and, if it is allowed, scheduled.
package struct ClassifiedPrompt {
    package let classification: Classification
    package let answer: ScheduleAnswer?
    private let prompt: ReadPrompt

    package init(_ request: ScheduleRequest) {
        prompt = ReadPrompt(request)
        classification = Classification(text: request.prompt, reason: prompt.reason)
        answer = classification.decision == .allow ? schedule(request, prompt) : nil
    }

    /// Whether the real classifier may refuse the prompt, whatever ours decides. Its language model often takes a terse
    /// command for a statement. Documented: schedule-language 2.
    package var isRisky: Bool {
        // The tokens leave out quoted text, which the real classifier reads too.
        let words = classification.text.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "_" }
        if !Set(words).isDisjoint(with: ["stop", "cancel", "remove"]) { return true }
        let requests: [[Substring]] = [["please"], ["can", "you"], ["could", "you"]]
        if requests.contains(where: { words.firstRange(of: $0) != nil }) { return false }
        let reader = prompt.reader
        guard let verb = Utterance(reader: reader, fragments: prompt.fragments).verbIndex else { return true }
        return reader.after(verb, "send|remind|schedule|email|notify|set up") == nil
    }
}
