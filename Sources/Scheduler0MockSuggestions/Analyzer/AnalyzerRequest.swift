internal import CivilTime

struct ConversationMessage: Hashable, Sendable {
    /// The ID from the request. By default it is numbered by position: `msg_001` and so on.
    let id: String
    /// The author's index in the roster.
    let speaker: Int
    /// The zone of the message's time phrases. It is the speaker's zone, or else the default one.
    let zone: Zone
    let sentAt: ISOTimestamp
    let text: String
}

/// The request's `options`.
struct AnalyzerOptions: Hashable, Sendable {
    /// The zone of a speaker who has none. Documented default: `America/Toronto`.
    var zone: Zone
    /// The due time for a day given without a time. Documented default: 09:00.
    var dueTime = TimeOfDay(hour: 9, minute: 0)
    /// The time for a deadline given without one. Documented default: 17:00.
    var deadlineTime = TimeOfDay(hour: 17, minute: 0)
    /// In hundredths. Documented default: 0.65.
    var minimumConfidence = 65
    var includesLowConfidence = false
    var includesResolved = false
}

/// A validated conversation to analyze.
struct AnalyzerRequest: Sendable {
    let conversationID: String?
    /// The messages, sorted by timestamp. Ties keep the order of the request.
    let messages: [ConversationMessage]
    /// The participants as given, or else the distinct speakers in the order in which they first speak.
    let roster: Roster
    let options: AnalyzerOptions
}
