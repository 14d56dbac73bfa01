/// The classification of a prompt, in the form that the real service's classifier returns.
public struct Classification: Hashable, Sendable {
    /// The prompt as it was given.
    public let text: String
    public let reason: ClassificationReason
    public var decision: Decision { reason.decision }

    public init(text: String, reason: ClassificationReason) {
        self.text = text
        self.reason = reason
    }
}

/// Decides whether an English prompt asks for something to be scheduled.
///
/// The function is pure and never fails. It reads only the first 4096 bytes; the service's own limit for prompts is
/// 160.
public func classify(_ text: String) -> Classification { Classification(text: text, reason: ReadPrompt(text).reason) }

/// Classifies a prompt and, if it is allowed, schedules it, as the real service does. The prompt is parsed only once.
public func classifyAndSchedule(_ request: ScheduleRequest) -> (Classification, ScheduleAnswer?) {
    let prompt = ClassifiedPrompt(request)
    return (prompt.classification, prompt.answer)
}
