import CivilTime
import ScheduleLanguage
import WireJSON

/// Replaces the real server's classifier and language model with this project's schedule grammar.
struct PromptEngine {
    enum Outcome {
        case jobs([JSON], Classified)
        case refused(Classified)
    }

    /// The `classification` object of a response.
    struct Classified {
        let text: String
        let decision: String
        let reason: String
        /// Whether the mock's classifier has allowed a prompt that the real one may refuse.
        var isRisky = false
        /// How to reword a prompt that the mock has refused.
        var hint: String?

        init(text: String, decision: String, reason: String) {
            self.text = text
            self.decision = decision
            self.reason = reason
        }

        init(_ classification: Classification) {
            self.init(
                text: classification.text, decision: classification.decision.rawValue,
                reason: classification.reason.rawValue)
        }

        var json: JSON { ["text": .string(text), "decision": .string(decision), "reason": .string(reason)] }
    }

    private static let eventHint =
        "the event has no date, so the mock cannot tell when the job is due; give a date and time, "
        + "or stub the answer with PUT /__admin/prompts"

    /// At level 1.2 the classifier runs first, as on the real server. At 1.0 a bare schedule phrase is accepted.
    let classifiesFirst: Bool

    func generate(_ body: PromptBody, now: Instant, explain: Bool) -> Outcome {
        func request(_ text: String) -> ScheduleRequest {
            ScheduleRequest(
                prompt: text, purposes: body.purposes, events: body.events, recipients: body.recipients,
                channels: body.channels, zone: body.zone, now: now, explain: explain)
        }
        guard classifiesFirst, body.isEnglish else { return outcome(schedule(request(body.prompt)), body) }
        let prompt = ClassifiedPrompt(request(body.prompt))
        if let answer = prompt.answer { return outcome(answer, body, isRisky: prompt.isRisky) }
        var refusal = Classified(prompt.classification)
        refusal.hint = ClassifierHint(refused: prompt) { ClassifiedPrompt(request($0)) }.text
        return .refused(refusal)
    }

    private func outcome(_ answer: ScheduleAnswer, _ body: PromptBody, isRisky: Bool = false) -> Outcome {
        switch answer {
        case .jobs(let configurations):
            var allowed = Classified(Classification(text: body.prompt, reason: .requestWithTime))
            allowed.isRisky = isRisky
            return .jobs(configurations.map(\.json), allowed)
        case .refused(let errorResponse):
            var refusal = Classified(
                text: body.prompt, decision: errorResponse.decision.rawValue, reason: errorResponse.reason)
            if errorResponse == .eventRelative { refusal.hint = Self.eventHint }
            return .refused(refusal)
        }
    }

    static func classified(_ text: String) -> Classified { Classified(classify(text)) }
}
