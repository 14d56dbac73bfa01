/// Everything that a prompt says about one schedule, with a field for each kind of fragment.
struct Frame: Sendable {
    /// An interval shorter than a day.
    var timeStep: Amount?
    /// An interval of a day or more.
    var dayStep: Amount?
    var perUnit: (count: Int, unit: TimeUnit)?

    var days: DayNames?
    var monthDays: MonthDays?
    var months: MonthNames?
    var dates: [CalendarDay] = []
    var isYearly = false
    var moments: [DayReference] = []
    var elapsed: [(seconds: Int, day: DayReference?)] = []
    var stamps: [WrittenTimestamp] = []

    var times: [WrittenClock] = []
    var dayParts: [DayPart] = []
    var minutes: [Int] = []
    var windows: [Window] = []

    var start: BoundPoint?
    var end: BoundPoint?
    /// Whether the prompt names another end before `end`.
    var hasTwoEnds = false
    var lasting: Amount?
    /// "this week" or "next month"
    var period: (unit: TimeUnit, ahead: Int)?
    var runs: Int?
    var exceptions: [Exception] = []
    var zone: String?
    /// Whether the schedule must not inherit another's zone, like the first in "to Berlin at 8 and to Chicago at 8
    /// Chicago time".
    var isInOwnZone = false
    /// Whether this schedule replaces the others on its days: "but at 10 on Sundays".
    var isReplacement = false
    /// Whether only a comma or a bracket separates it from the previous schedule.
    var isListed = false
    /// Whether a comma follows the previous schedule. Words of a task may come after the comma.
    var isBehindComma = false
    /// One of several schedules that name a day of the week each: "Mon at 9, Wed at 10".
    var isOneOfSeveral = false

    var hasDay: Bool {
        dayStep != nil || days != nil || monthDays != nil || months != nil || !dates.isEmpty || !moments.isEmpty
            || !stamps.isEmpty || (perUnit.map { $0.unit >= .day } ?? false)
    }

    var hasTime: Bool {
        timeStep != nil || !times.isEmpty || !minutes.isEmpty || !elapsed.isEmpty || !stamps.isEmpty
            || (perUnit.map { $0.unit < .day } ?? false)
    }

    /// Whether the frame says nothing about when to run.
    var isEmpty: Bool { !hasDay && !hasTime && dayParts.isEmpty && windows.isEmpty && runs == nil }

    /// Whether its days are a subset of another schedule's: "weekdays at 9, Fridays at 8".
    func isPart(of other: Frame) -> Bool {
        guard hasTime, other.hasTime, other.moments.isEmpty, other.dates.isEmpty, other.monthDays == nil else {
            return false
        }
        let known = other.days?.days ?? (other.dayStep == .day ? Reader.allDays : [])
        let own = monthDays.map { Set($0.days.map { $0.weekday ?? 0 }) }
        if let days = days?.days ?? own {
            return own == nil ? known.isStrictSuperset(of: days) : known.isSuperset(of: days)
        }
        return months != nil && other.months == nil && !known.isEmpty
    }

    /// Takes over the days of another schedule: "at 8 in the morning and at 9 in the evening, every Monday".
    mutating func shareDays(of other: Frame) {
        (dayStep, days, monthDays, months) = (other.dayStep, other.days, other.monthDays, other.months)
        (dates, isYearly, moments) = (other.dates, other.isYearly, other.moments)
    }

    /// Takes over the times of another schedule: "every Monday and on the 1st, at 9am".
    mutating func shareTimes(of other: Frame) {
        (times, dayParts, minutes, timeStep) = (other.times, other.dayParts, other.minutes, other.timeStep)
        if windows.isEmpty { windows = other.windows }
    }
}
