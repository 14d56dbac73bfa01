import HTTPSyntax
import ScheduleLanguage

/// Says how to reword a prompt that the classifier has refused. It never quotes the prompt, which may hold a secret.
enum ClassifierHint {
    private static let example = "as in \"Send the report every day at 9am\""

    /// - Parameter isAnswered: Whether the mock would return jobs for another prompt.
    static func text(for refusal: Classification, isAnswered: (String) -> Bool) -> String? {
        var rewording: String {
            let trimmed = refusal.text.trimmed
            let polite = "Please \(trimmed)\(trimmed.hasSuffix(".") ? "" : ".")"
            return polite.utf8.count <= PromptBody.longestPrompt && isAnswered(polite)
                ? "write a command that begins with \"Please\" and ends with a full stop"
                : "write a command without code or markup, with a common verb and an exact time, \(example)"
        }
        return switch refusal.reason {
        case .requestWithTime: nil
        case .informationalQuestion, .informationalRequest:
            "the classifier takes the prompt for a question; ask for something to be scheduled, \(example)"
        case .negated:
            "the classifier takes the prompt for a negation; say what should happen, without a word such as "
                + "\"not\", \"don't\", \"stop\", \"cancel\", \"remove\", \"skip\" or \"pause\""
        case .requestWithoutTime: "the classifier finds no time in the prompt; add one, \(example)"
        case .declarative: "the classifier takes the prompt for a statement; \(rewording)"
        case .timeWithoutRequest: "the classifier finds a time but no request in the prompt; \(rewording)"
        case .notAScheduleRequest: "the classifier finds no request for a schedule in the prompt; \(rewording)"
        }
    }
}
