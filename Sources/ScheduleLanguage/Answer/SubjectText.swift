/// What the job is about: the prompt without its schedule and without the words that ask for it.
extension Wording {
    var subject: String? {
        if let quoted = reader.tokens.firstIndex(where: { $0.kind == .opaque && $0.text.hasPrefix("\"") }) {
            return text(quoted..<quoted + 1).map(Self.trimmed)
        }
        // "Concert on Saturday, remind me on Friday": the task may come before the request.
        return subject(in: objectStart..<reader.count) ?? subject(in: 0..<(utterance.verbIndex ?? 0))
    }

    /// The prompt's own words at those positions.
    func text(_ range: Range<Int>) -> String? {
        reader.source(of: range).map { String(decoding: Array(request.prompt.utf8)[$0], as: UTF8.self) }
    }

    private func subject(in range: Range<Int>) -> String? {
        let pieces = range.split { utterance.taken[$0] || isDeliveryPhrase($0) || introducesTime($0) }
            .compactMap(text).map(Self.trimmed)
        let subject = Self.trimmed(pieces.filter { !$0.isEmpty }.joined(separator: " "))
        return subject.isEmpty ? nil : subject.prefix(1).uppercased() + subject.dropFirst()
    }

    /// Where the subject starts. "Remind me to", "remind the team about" and "don't forget to" are skipped, but other
    /// verbs are part of the subject.
    private var objectStart: Int {
        guard let verb = utterance.verbIndex else { return 0 }
        guard utterance.verb == .reminder, !reader.isWord(verb, "call wake phone") else { return verb }
        for index in verb..<reader.count
        where !utterance.taken[index] && reader.isWord(index, "to about that of regarding") { return index + 1 }
        return reader.skipping(verb + 1, "me us him her them everyone")
    }

    /// "*by* 4pm", "*by* Friday"; not "stop *by* at 4pm"
    private func introducesTime(_ index: Int) -> Bool {
        reader.word(index) == "by" && !reader.isWord(index + 1, "at on every each around")
            && !reader.isWord(index - 1, "stop drop come swing pop")
            && fragments.contains { $0.range.lowerBound == index + 1 && ($0.kind.isClock || $0.kind.isNamedDay) }
    }

    /// "by email", "via SMS", "on Slack", "in #general".
    private func isDeliveryPhrase(_ index: Int) -> Bool {
        func isPhrase(_ index: Int) -> Bool {
            reader.isWord(index, "by via on over through")
                && reader.isWord(index + 1, "email mail sms text slack webhook")
        }
        return isPhrase(index) || isPhrase(index - 1)
    }

    private static func trimmed(_ text: String) -> String {
        let edge: (Character) -> Bool = { $0.isWhitespace || ",.;:!?-\"'“”".contains($0) }
        var result = text.drop(while: edge)
        while let last = result.last, edge(last) { result.removeLast() }
        for word in ["and", "then", "please", "at", "on"] where result.lowercased().hasSuffix(" " + word) {
            result = result.dropLast(word.count + 1)
        }
        for word in ["and ", "then ", "please "] where result.lowercased().hasPrefix(word) {
            result = result.dropFirst(word.count)
        }
        let joints = ["and", "then", "please", "at", "on", "the", "a", "to", "in", "of", "( )"]
        return joints.contains(result.lowercased()) ? "" : String(result)
    }
}
