import ContractReport
import HTTPSyntax
import MockCore

extension RequestRow {
    /// The hazard `risky-prompt`. All such findings have one cause, so a report counts them and quotes the first.
    var riskyPromptFinding: Finding? {
        guard let prompt = notes.riskyPrompt else { return nil }
        let quoted = ExchangeMask(recorded).masked(String(prompt.trimmed))
        return Hazard.riskyPrompt.finding(
            about: "wording", "the real server may refuse prompts that the mock answers, such as \"\(quoted)\"",
            advice:
                "Begin each with \"Please\", end it with a full stop, and avoid \"stop\", \"cancel\" and \"remove\".")
    }
}
