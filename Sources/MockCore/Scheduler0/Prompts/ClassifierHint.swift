import HTTPSyntax
import ScheduleLanguage

/// Says how to reword a prompt that the classifier has refused. The prompt may hold a secret, so the hint quotes only
/// words from the classifier's own lists.
struct ClassifierHint {
    private static let example = "as in \"Please send the report every day at 9am.\""
    private static let politeCommand = "write a command that begins with \"Please\" and ends with a full stop"
    private static let plainCommand =
        "write a command without code or markup, with a common verb and an exact time, \(example)"
    /// Verbs that neither classifier takes for a negation, and the words that each can replace.
    private static let synonyms: KeyValuePairs<String, [String]> = [
        "purge": ["delete", "remove", "drop", "clear", "forget", "get rid of"],
        "deactivate": ["suspend", "pause", "disable", "turn off", "unschedule"],
        "shut down": ["stop", "halt"], "terminate": ["kill", "end", "abort", "quit", "cease"],
        "revoke": ["cancel", "call off"], "snooze": ["mute", "silence"], "delist": ["unsubscribe", "opt out"],
        "bypass": ["skip", "avoid", "leave out"], "postpone": ["hold off"],
    ]

    let refused: ClassifiedPrompt
    /// Classifies another prompt of the same request.
    let classify: (String) -> ClassifiedPrompt

    var text: String? {
        switch refused.classification.reason {
        case .requestWithTime: nil
        case .informationalQuestion, .informationalRequest:
            "the classifier takes the prompt for a question; ask for something to be scheduled, \(Self.example)"
        case .negated: negation
        case .requestWithoutTime: "the classifier finds no time in the prompt; add one, \(Self.example)"
        case .declarative: "the classifier takes the prompt for a statement; \(rewording)"
        case .timeWithoutRequest: "the classifier finds a time but no request in the prompt; \(rewording)"
        case .notAScheduleRequest:
            "the classifier finds no request for a schedule in the prompt; \(rewording)"
        }
    }

    private var rewording: String { isCuredByPlease(refused) ? Self.politeCommand : Self.plainCommand }

    private func isCuredByPlease(_ prompt: ClassifiedPrompt) -> Bool {
        let trimmed = prompt.classification.text.trimmed
        let polite = "Please \(trimmed)\(trimmed.hasSuffix(".") ? "" : ".")"
        return polite.utf8.count <= PromptBody.longestPrompt && classify(polite).hasJobs
    }

    private var negation: String {
        let (words, reworded) = withoutNegations
        var steps = words.map { word in
            Self.synonym(of: word).map { "write a verb such as \"\($0)\" for \"\(word)\"" }
                ?? "say what should happen without \"\(word)\", as in \"unpaid invoices\" or \"except Sundays\""
        }
        // Without these, the real classifier refuses some of the suggested verbs.
        steps.append(Self.politeCommand)
        if !reworded.hasJobs, !isCuredByPlease(reworded) {
            steps.append("if it is still refused, 'scheduler0-mock prompt' says why")
        }
        // The real classifier refuses "skip" and "hold off" before some nouns.
        let isOnlyInMock =
            !RiskyWords(refused.classification.text).hasNegation
            && words.allSatisfy { Self.synonym(of: $0) != nil && !["skip", "hold off"].contains($0) }
        steps.append(
            isOnlyInMock
                ? "the real server may accept the prompt, so you can also stub the answer with PUT /__admin/prompts"
                : "the real server may refuse the prompt too")
        let quoted = words.map { "\"\($0)\"" }.joined(separator: " and ")
        return "the mock's classifier takes \(quoted) for a negation, and a prompt cannot end or skip an existing job; "
            + "to create a job, \(steps.joined(separator: "; "))"
    }

    /// Replaces or deletes one negation after another, because the first can hide the next.
    private var withoutNegations: (words: [String], prompt: ClassifiedPrompt) {
        var (words, prompt): ([String], _) = ([], refused)
        for _ in 1...8 {
            guard let found = prompt.negation else { break }
            if !words.contains(found.words) { words.append(found.words) }
            var bytes = Array(prompt.classification.text.utf8)
            bytes.replaceSubrange(found.source, with: (Self.synonym(of: found.words) ?? "").utf8)
            prompt = classify(String(decoding: bytes, as: UTF8.self))
        }
        return (words, prompt)
    }

    private static func synonym(of words: String) -> String? { synonyms.first { $0.value.contains(words) }?.key }
}

extension ClassifiedPrompt {
    fileprivate var hasJobs: Bool { if case .jobs? = answer { true } else { false } }
}
