/// A part of a schedule that one rule has read.
struct Fragment: Hashable, Sendable {
    enum Kind: Hashable, Sendable {
        /// "every 5 minutes", "daily", "each month"
        case step(Amount)
        case days(DayNames)
        case monthDays(MonthDays)
        case months(MonthNames)
        /// "June 23rd", "the 9th of April"
        case dates([CalendarDay], isYearly: Bool)
        /// "tomorrow", "next Friday", "in two weeks"
        case moments([DayReference])
        /// "in 35 minutes"; with a day, counted from the current time on that day: "this time tomorrow".
        case elapsed(seconds: Int, from: DayReference? = nil)
        /// A whole date and time, such as an RFC 3339 one.
        indirect case stamp(WrittenTimestamp)
        case times([WrittenClock])
        case dayPart(DayPart)
        /// "at 10 and 40 minutes past the hour"
        case minutes([Int])
        case window(Window)
        case start(BoundPoint)
        case end(BoundPoint)
        /// A calendar period that limits a recurring schedule: "this week", "next month".
        case period(TimeUnit, ahead: Int)
        /// "for 4 weeks"
        case lasting(Amount)
        /// "5 times", "for the next 3 Mondays"
        case runs(Int)
        /// "twice a day"
        case perUnit(count: Int, unit: TimeUnit)
        case zone(String)
        case except(Exception)
        /// A phrase that cannot be scheduled, for example because it is vague, past or relative to an event.
        case refusal(Refusal)
        /// Words that belong to a schedule and change nothing: "all day", "until further notice".
        case filler
    }

    var kind: Kind
    /// The positions of its tokens.
    var range: Range<Int>
    /// A weak fragment describes something in the task ("the weekly report"). It is used only if the other fragments
    /// leave the schedule incomplete. Those are called strong.
    var isWeak = false
}

extension Fragment.Kind {
    /// The date, if the fragment names exactly one.
    var date: CalendarDay? { if case .dates(let days, _) = self, days.count == 1 { days[0] } else { nil } }
    /// The time of day, if the fragment names exactly one.
    var clock: WrittenClock? { if case .times(let clocks) = self, clocks.count == 1 { clocks[0] } else { nil } }
    var isStep: Bool { if case .step = self { true } else { false } }
    var refusal: Refusal? { if case .refusal(let refusal) = self { refusal } else { nil } }
    var isRefusal: Bool { refusal != nil }

    /// Whether the fragment makes a schedule recurring.
    var repeats: Bool {
        switch self {
        case .step, .perUnit, .dates(_, isYearly: true): true
        case .days(let names): names.repetition != .single
        case .monthDays(let days): days.isEvery || days.scope != .unspecified
        default: false
        }
    }

    /// The fragment's duration, or its interval if it recurs.
    var span: Amount? {
        switch self {
        case .step(let amount), .lasting(let amount): amount
        case .period(let unit, _): Amount(count: 1, unit: unit)
        case .days(let names) where repeats: Amount(count: 1, unit: names.days.count == 1 ? .week : .day)
        case .monthDays(let days) where repeats && days.days.count == 1: Amount(count: 1, unit: .month)
        default: nil
        }
    }

    /// Whether the fragment selects the days on which to run.
    var isDay: Bool {
        switch self {
        case .days, .monthDays, .months, .dates, .moments, .stamp: true
        case .step(let amount): amount.unit >= .day
        case .perUnit(_, let unit): unit >= .day
        default: false
        }
    }

    /// Whether the fragment gives days by name or date, rather than by an interval.
    var isNamedDay: Bool {
        switch self {
        case .days, .monthDays, .dates, .moments: true
        default: false
        }
    }

    var isException: Bool { if case .except = self { true } else { false } }

    var isDayPart: Bool { if case .dayPart = self { true } else { false } }
    var isWindow: Bool { if case .window = self { true } else { false } }
    /// "at night", "from 9 to 12"
    var isPartOfDay: Bool { isDayPart || isWindow }
    var isMinutes: Bool { if case .minutes = self { true } else { false } }

    var isZone: Bool { if case .zone = self { true } else { false } }

    var isDaysOfWeek: Bool { if case .days = self { true } else { false } }
    var isElapsed: Bool { if case .elapsed = self { true } else { false } }

    /// Whether the fragment limits the schedule to a duration or a number of runs.
    var isLength: Bool {
        switch self {
        case .lasting, .runs: true
        default: false
        }
    }

    /// Whether the fragment lists times of day.
    var isClock: Bool { if case .times = self { true } else { false } }

    /// Whether the fragment determines when to run within a day.
    var isTime: Bool {
        switch self {
        case .times, .minutes, .elapsed, .stamp: true
        case .step(let amount): amount.unit < .day
        case .perUnit(_, let unit): unit < .day
        default: false
        }
    }
}

/// How a weekday was phrased, which helps to decide between a single run and a weekly schedule.
enum Repetition: Hashable, Sendable {
    /// "every Monday", "Mondays", "only on Monday"
    case always
    /// "Monday to Friday"
    case range
    /// "on Monday"
    case single
}

/// Days of the week by name.
struct DayNames: Hashable, Sendable {
    /// 0 for Sunday to 6 for Saturday.
    var days: Set<Int>
    var repetition: Repetition
    /// Whether the days were named as a group, such as "weekends" or "weeknights".
    var isGroup = false
    /// Whether "every" or "each" precedes the days.
    var isEvery = false

    /// The weekday, if there is exactly one and it does not recur.
    var single: Int? { repetition == .single && days.count == 1 ? days.first : nil }
}

/// A day of any month.
enum MonthDay: Hashable, Sendable {
    case day(Int)
    /// 0 is the last day, 1 the one before.
    case fromEnd(Int)
    /// The nth day of the month that falls on one of `weekdays`. 1 is the first and -1 the last.
    case nth(Int, weekdays: Set<Int>)
    /// The Monday to Friday nearest to that day of the month.
    case nearestWeekday(Int)
}

/// Days of the month, and of which months.
struct MonthDays: Hashable, Sendable {
    enum Scope: Hashable, Sendable {
        /// The prompt does not say which month: "on the 5th".
        case unspecified
        /// "of the month"
        case theMonth
        /// "of every month", "monthly on"
        case everyMonth
        /// "of every 3rd month"
        case everyMonths(Int)
        case quarter
        /// "of the year", "of Q2": counted from the start of the first month or the end of the last.
        case span(ClosedRange<Int>)
        /// "of March and June", perhaps "every year"
        case months(Set<Int>)
        /// "of next month", "of this year"
        case ahead(TimeUnit, Int)
    }

    var days: [MonthDay]
    var scope: Scope
    /// "every 15th", "on each first Monday"
    var isEvery = false
    /// True for "at the end of the month", which means a single run by default.
    var isMonthEnd = false
    /// True for a noun such as "month-end", which implies that it recurs.
    var isNamed = false
}

struct MonthNames: Hashable, Sendable {
    var months: Set<Int>
    var isRecurring: Bool
    /// True for "every January", which runs once in each such month unless the prompt names days.
    var isEvery = false
}

/// A month and a day, with an optional year. A holiday whose date varies sets `holiday` instead of the month and day.
struct CalendarDay: Hashable, Sendable {
    var month: Int
    var day: Int
    var year: Int?
    var holiday: FloatingHoliday?
}

/// A single day, given relative to today or by the calendar.
indirect enum DayReference: Hashable, Sendable {
    case daysAhead(Int)
    /// The next such day of the week, today if its time is still to come.
    case coming(weekday: Int)
    /// A weekday in the week `ahead` weeks from this one. Weeks start on Monday.
    case inWeek(weekday: Int, ahead: Int)
    case date(CalendarDay)
    /// A date in the year `ahead` years from this one.
    case inYear(CalendarDay, ahead: Int)
    /// The next occurrence of a day of the month.
    case inMonth(MonthDay)
    /// A day of the month, quarter or year that is `ahead` periods from the current one.
    case inPeriod(MonthDay, TimeUnit, ahead: Int)
    /// A day of a named month: "the first Monday of March".
    case inNamedMonth(MonthDay, month: Int, year: Int?)
    case startOf(TimeUnit, ahead: Int)
    case endOf(TimeUnit, ahead: Int)
    /// "in two weeks", "a week from Monday"
    case shifted(DayReference, Amount)
    /// The nth of the given weekdays after a day, or before it if n is negative: "the Monday before Thanksgiving".
    case counted(Int, Set<Int>, from: DayReference)

    var comesAgain: Bool { if case .date = self { true } else if case .inMonth = self { true } else { false } }

    static let today = DayReference.daysAhead(0)

    func shifted(by amounts: [Amount], sign: Int = 1) -> DayReference {
        amounts.reduce(self) { .shifted($0, Amount(count: sign * $1.count, unit: $1.unit)) }
    }
}

/// Where a schedule begins or ends.
struct BoundPoint: Hashable, Sendable {
    var day: DayReference?
    var clock: WrittenClock?
    /// The night of "until 2am tonight".
    var part: DayPart?
    /// "until", "through" include the day; "before" does not.
    var isInclusive = true
}

/// A time window within each day. Either end may be open.
struct Window: Hashable, Sendable {
    var from: WrittenClock?
    var to: WrittenClock?
    /// True for "between 2 and 3", which can mean any time in the window.
    var isBetween = false
    /// True for "from 9 through 10", which includes a run at the end of the window.
    var includesEnd = false
    /// Business hours also imply Monday to Friday.
    var isBusinessHours = false

    static func hour(_ hour: Int) -> Window {
        Window(from: WrittenClock(hour: hour), to: WrittenClock(hour: hour, minute: 59))
    }
}

/// The days and times that an "except" phrase excludes.
struct Exception: Hashable, Sendable {
    var days: Set<Int> = []
    var months: Set<Int> = []
    var monthDays: [MonthDay] = []
    var dates: [CalendarDay] = []
    var window: Window?
    var times: [WrittenClock] = []
    /// The "morning" of "except Sunday morning". It is supported only if all of the day's runs fall in that part.
    var parts: [DayPart] = []

    var isOfDays: Bool { !days.isEmpty || !months.isEmpty || !monthDays.isEmpty || !dates.isEmpty }
    var isEmpty: Bool { !isOfDays && window == nil && times.isEmpty }
}

extension ArraySlice<Fragment> {
    /// From the first word of the first fragment to the last word of the last.
    var range: Range<Int> { (first?.range.lowerBound ?? 0)..<(last?.range.upperBound ?? 0) }
}
