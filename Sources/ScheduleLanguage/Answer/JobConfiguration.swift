/// One job of a response. A field that is nil or empty is left out of the JSON.
///
/// Dates are RFC 3339 with the offset of `timezone` at that date, and end in `Z` only where that is UTC.
public struct JobConfiguration: Hashable, Sendable {
    public enum Kind: String, Hashable, Sendable, CaseIterable {
        case followUp = "FOLLOW_UP"
        case reminder = "REMINDER"
        case digest = "DIGEST"
    }

    public enum Delivery: String, Hashable, Sendable, CaseIterable {
        case email, sms, slack, webhook
    }

    /// The nearest of the values that the real service knows; `cronExpression` is exact.
    public enum Recurrence: String, Hashable, Sendable, CaseIterable {
        case everyMinute = "every minute"
        case everyHour = "every hour"
        case daily, weekly, monthly, yearly, none
    }

    /// A key and its value in `metadata`.
    public struct Entry: Hashable, Sendable {
        public var key: String
        public var value: String

        public init(key: String, value: String) {
            self.key = key
            self.value = value
        }
    }

    public var kind: Kind
    public var purpose: String?
    public var subject: String?
    /// The first run: the first of `cronExpression` within the bounds, or the only one.
    public var nextRunAt: String?
    public var recurrence: Recurrence
    public var event: String?
    public var delivery: Delivery
    /// A five-field cron expression, minute first. Put `0 ` before it to use it as a job's `spec`. It is nil for a
    /// single run that is not on a whole minute, and `startDate` then gives the time.
    public var cronExpression: String?
    public var channel: String
    public var recipients: [String]
    /// The first run of a repeating job.
    public var startDate: String?
    /// The last run, inclusive; nil when it never ends.
    public var endDate: String?
    public var timezone: String
    /// In order; keys are unique.
    public var metadata: [Entry]
}

/// The result of scheduling a prompt.
public enum ScheduleAnswer: Hashable, Sendable {
    /// One or more jobs. Those of each schedule are in the order of their first runs.
    case jobs([JobConfiguration])
    /// Nothing can be scheduled; the decision is `clarify` or `reject`.
    case refused(Refusal)
}
