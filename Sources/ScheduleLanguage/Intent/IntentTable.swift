/// Why a prompt is allowed, needs clarification or is rejected. The cases are the eight rows of the decision table, in
/// the order they are tried.
///
/// The raw value is the string in the response.
public enum ClassificationReason: String, Hashable, Sendable, CaseIterable {
    /// "What is the capital of France?"
    case informationalQuestion = "informational_question_not_schedule_request"
    /// "Can you explain how cron works?"
    case informationalRequest = "informational_request_not_schedule_request"
    /// "Don't email me every Friday"
    case negated = "negated_schedule_like_request_needs_intent_confirmation"
    /// "The meeting is every Monday at 9"
    case declarative = "declarative_schedule_not_request"
    /// "Send the report every Monday at 9"
    case requestWithTime = "request_with_temporal_signal"
    /// "every Monday at 9am"
    case timeWithoutRequest = "temporal_signal_without_clear_request"
    /// "Please send the report"
    case requestWithoutTime = "request_without_temporal_signal"
    /// "I like pizza"
    case notAScheduleRequest = "not_a_schedule_request"

    public var decision: Decision {
        switch self {
        case .informationalQuestion, .informationalRequest, .declarative, .notAScheduleRequest: .reject
        case .negated, .timeWithoutRequest, .requestWithoutTime: .clarify
        case .requestWithTime: .allow
        }
    }

    /// Returns the first row that applies. It uses the grammar's fragments, so that the classifier and the generator
    /// agree on what is a time.
    static func of(_ reader: Reader, _ fragments: [Fragment]) -> ClassificationReason {
        guard !CodeSigns.found(in: reader) else { return .notAScheduleRequest }
        let signal = TemporalSignal(reader: reader, fragments: fragments)
        let isTemporal = signal.isFound
        let sentences = Sentence.all(in: reader, signal: signal)
        let moods = sentences.map(\.mood)
        // A request anywhere outweighs the questions and statements around it: "I fly at 6 tomorrow. Wake me at 4."
        let isRequest = moods.contains(.request)
        if !isRequest, moods.contains(.question) { return .informationalQuestion }
        if !isRequest, moods.contains(.informationRequest) { return .informationalRequest }
        // "No more coffee after 3! Tell me every day at 3pm."
        let endsWithRequest =
            moods.last == .request
            && sentences.last.map { !$0.isNegated && $0.range.contains(where: signal.covers) } ?? false
        if isTemporal, !endsWithRequest, sentences.contains(where: \.isNegated) { return .negated }
        if isTemporal, !isRequest, moods.contains(.statement) { return .declarative }
        if isRequest { return isTemporal ? .requestWithTime : .requestWithoutTime }
        return isTemporal ? .timeWithoutRequest : .notAScheduleRequest
    }
}
