import ContractReport
import HTTPSyntax
import MockCore

extension RequestRow {
    /// The hazard `risky-prompt`. All such findings have one cause, so a report counts them and quotes the first.
    var riskyPromptFinding: Finding? {
        guard let prompt = notes.riskyPrompt else { return nil }
        let masked = ExchangeMask(recorded).masked(String(prompt.trimmed))
        let quoted = masked.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return Hazard.riskyPrompt.finding(
            about: "wording", "the real server may refuse prompts that the mock answers, such as \"\(quoted)\"",
            advice: Self.rewording)
    }

    /// A report keeps one advice for all risky prompts, so this has the cure for each kind.
    private static let rewording = """
        Begin each with "Please" and end it with a full stop. For "stop", "cancel" or "remove", write "shut down", \
        "revoke" or "purge". Reword "not", "never", "cannot" and "n't", as in "unpaid invoices" or "except Sundays". \
        Write "send a summary of" or "notify me of" for "tell", "explain", "describe", "define", "summarize" and \
        "let me know", and for "check", "show" or "list" before a calendar, schedule or agenda.
        """
}
