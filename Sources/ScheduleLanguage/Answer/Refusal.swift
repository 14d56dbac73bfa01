/// The decision on a prompt, as the real service's classifier names it.
public enum Decision: String, Hashable, Sendable, CaseIterable {
    case allow, clarify, reject
}

/// Why a prompt has no schedule.
///
/// Impossible, vague and ambiguous prompts need clarification. Questions, statements, code and chatter are rejected.
public struct Refusal: Error, Hashable, Sendable {
    /// `clarify` or `reject`.
    public let decision: Decision
    /// A machine-readable code in snake case.
    public let reason: String
    /// One sentence for people: what was wrong and what would be right.
    public let explanation: String

    static func clarify(_ reason: String, _ explanation: String) -> Refusal {
        Refusal(decision: .clarify, reason: reason, explanation: explanation)
    }
    static func reject(_ reason: String, _ explanation: String) -> Refusal {
        Refusal(decision: .reject, reason: reason, explanation: explanation)
    }
}

extension Refusal {
    static func impossibleTime(_ text: String) -> Refusal {
        .clarify("impossible_time", "There is no time of day \(text); hours go from 0 to 23 and minutes from 0 to 59.")
    }
    static func impossibleDate(_ text: String) -> Refusal {
        .clarify("impossible_date", "There is no date \(text) in the calendar.")
    }
    static func ambiguousHour(_ hour: Int) -> Refusal {
        .clarify("ambiguous_hour", "Is \(hour) in the morning or in the afternoon? Say \(hour)am or \(hour)pm.")
    }
    static func unread(_ reader: Reader, _ words: Range<Int>) -> Refusal {
        .clarify("words_not_understood", "'\(reader.quote(words))' was not understood; say it another way.")
    }
    static func unknownDays(_ name: String) -> Refusal {
        .clarify("days_not_said", "Which days are '\(name)'? Name them or give their dates.")
    }
    static func taskOrSchedule(_ words: String) -> Refusal {
        .clarify(
            "task_or_schedule",
            "Does '\(words)' limit the schedule or describe the task? Put a limit right after the schedule.")
    }
    static let choiceOfDays = Refusal.clarify(
        "choice_of_days", "The prompt offers a choice of days; say which one is meant.")
    static let contradictoryTimes = Refusal.clarify(
        "contradictory_time", "The hour and the part of the day do not go together.")
    static let changeOfSchedule = Refusal.clarify(
        "change_of_schedule", "Schedules are not changed here; say when it should happen from now on.")
    static let emptyInterval = Refusal.clarify("impossible_interval", "An amount of time must be more than zero.")
    static let impossibleRange = Refusal.clarify("impossible_date", "The range of days goes backwards or beyond 31.")
    static let tooFar = Refusal.clarify("too_far", "That is more than twenty years away.")
    static let past = Refusal.clarify("time_in_the_past", "That time has already passed; say a time in the future.")
    static let vague = Refusal.clarify("vague_time", "That is too vague to schedule; say how often or when exactly.")
    package static let eventRelative = Refusal.clarify(
        "relative_to_event",
        "The event has no date; give a date and time, or name one of the request's events.")
    static let ambiguousDays = Refusal.clarify(
        "once_or_every_week", "Is that once, or every week? Say 'every' or name a date.")
    static let onceOrEveryDay = Refusal.clarify(
        "once_or_every_day", "Is that once, or every day? Say 'today', 'tomorrow' or 'every day'.")
    static let onceOrRepeating = Refusal.clarify(
        "once_or_repeating", "Is that once or recurring? The prompt says both.")
    static let otherWeekday = Refusal.clarify(
        "weekday_does_not_match", "That date is not the day of the week that was named.")
    static let unknownZone = Refusal.clarify(
        "unknown_zone", "Which time zone is that? Name a large city or an IANA zone such as Asia/Tokyo.")
    static let twoDays = Refusal.clarify("two_days", "Different days were given; which ones are meant?")
    static let twoTimes = Refusal.clarify("two_times", "Two times were given; which one is meant?")
    static let twoIntervals = Refusal.clarify("two_intervals", "Two intervals were given; which one is meant?")
    static let intervalAndTimes = Refusal.clarify("two_intervals", "An interval and times were given; which is meant?")
    static let intervalAndDays = Refusal.clarify("two_intervals", "An interval and days were given; which is meant?")
    static let emptySchedule = Refusal.clarify("empty_schedule", "The exceptions leave nothing of that schedule.")
    static let noMonthDay = Refusal.clarify(
        "day_not_said", "On which day of the month? Say for example 'on the 1st', or 'every day in' the month.")
    static let noTime = Refusal.clarify("time_not_said", "When? Say a day and a time.")
    static func inexact(_ text: String) -> Refusal {
        .clarify(
            "not_expressible",
            "No cron expression matches '\(text)' exactly; choose a schedule that repeats within a day, week, month or year."
        )
    }
}
