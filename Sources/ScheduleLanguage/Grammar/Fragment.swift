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
        /// "this week", "next month": a stretch that a repeating schedule is limited to.
        case period(TimeUnit, ahead: Int)
        /// "for 4 weeks"
        case lasting(Amount)
        /// "5 times", "for the next 3 Mondays"
        case runs(Int)
        /// "twice a day"
        case perUnit(count: Int, unit: TimeUnit)
        case zone(String)
        case except(Exception)
        /// A word that forbids guessing: vague, past, relative to an event.
        case refusal(Refusal)
        /// Words that belong to a schedule and change nothing: "all day", "until further notice".
        case filler
    }

    var kind: Kind
    /// The places of its tokens.
    var range: Range<Int>
    /// Said in passing ("the weekly report"): counts only when nothing else says when.
    var isWeak = false
}

extension Fragment.Kind {
    /// The day, where it is a single one of the year.
    var date: CalendarDay? { if case .dates(let days, _) = self, days.count == 1 { days[0] } else { nil } }
    /// The time of day, where it is one.
    var clock: WrittenClock? { if case .times(let clocks) = self, clocks.count == 1 { clocks[0] } else { nil } }
    var isStep: Bool { if case .step = self { true } else { false } }
    var refusal: Refusal? { if case .refusal(let refusal) = self { refusal } else { nil } }
    var isRefusal: Bool { refusal != nil }

    /// Makes a schedule recurring.
    var repeats: Bool {
        switch self {
        case .step, .perUnit, .dates(_, isYearly: true): true
        case .days(let names): names.repetition != .single
        case .monthDays(let days): days.isEvery || days.scope != .unspecified
        default: false
        }
    }

    /// How long it lasts, or how long it takes to come again.
    var span: Amount? {
        switch self {
        case .step(let amount), .lasting(let amount): amount
        case .period(let unit, _): Amount(count: 1, unit: unit)
        case .days(let names) where repeats: Amount(count: 1, unit: names.days.count == 1 ? .week : .day)
        case .monthDays(let days) where repeats && days.days.count == 1: Amount(count: 1, unit: .month)
        default: nil
        }
    }

    /// Says on which days.
    var isDay: Bool {
        switch self {
        case .days, .monthDays, .months, .dates, .moments, .stamp: true
        case .step(let amount): amount.unit >= .day
        case .perUnit(_, let unit): unit >= .day
        default: false
        }
    }

    /// A day by its name or date.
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

    /// Says how long or how often something goes on.
    var isLength: Bool {
        switch self {
        case .lasting, .runs: true
        default: false
        }
    }

    /// A time of day.
    var isClock: Bool { if case .times = self { true } else { false } }

    /// Says when within a day.
    var isTime: Bool {
        switch self {
        case .times, .minutes, .elapsed, .stamp: true
        case .step(let amount): amount.unit < .day
        case .perUnit(_, let unit): unit < .day
        default: false
        }
    }
}

/// How a day was named, which tells once from every week.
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
    /// "weekends", "weeknights" and so on: named as a group.
    var isGroup = false
    /// "every" or "each" stands before it.
    var isEvery = false

    /// The day, where it is one that comes once.
    var single: Int? { repetition == .single && days.count == 1 ? days.first : nil }
}

/// A day of any month.
enum MonthDay: Hashable, Sendable {
    case day(Int)
    /// 0 is the last day, 1 the one before.
    case fromEnd(Int)
    /// One of those days of the week: 1 is the first in the month, -1 the last.
    case nth(Int, weekdays: Set<Int>)
    /// The Monday to Friday nearest to that day of the month.
    case nearestWeekday(Int)
}

/// Days of the month, and of which months.
struct MonthDays: Hashable, Sendable {
    enum Scope: Hashable, Sendable {
        /// Nothing was said: "on the 5th".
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
    /// "at the end of the month": a single time unless something says otherwise.
    var isMonthEnd = false
    /// "month-end": named as a thing that comes back.
    var isNamed = false
}

struct MonthNames: Hashable, Sendable {
    var months: Set<Int>
    var isRecurring: Bool
    /// "every January": once in each, unless days are said.
    var isEvery = false
}

/// A day of a year, perhaps of a certain one. Floating holidays come as `holiday`.
struct CalendarDay: Hashable, Sendable {
    var month: Int
    var day: Int
    var year: Int?
    var holiday: FloatingHoliday?
}

/// A day told from today or by the calendar, once.
indirect enum DayReference: Hashable, Sendable {
    case daysAhead(Int)
    /// The next such day of the week, today if its time is still to come.
    case coming(weekday: Int)
    /// The day in the week that is so many weeks ahead; weeks start on Monday.
    case inWeek(weekday: Int, ahead: Int)
    case date(CalendarDay)
    /// A date of a year so many years ahead.
    case inYear(CalendarDay, ahead: Int)
    /// A day of the next month that still has it to come.
    case inMonth(MonthDay)
    /// A day of the month, quarter or year that is so many ahead.
    case inPeriod(MonthDay, TimeUnit, ahead: Int)
    /// A day of a named month: "the first Monday of March".
    case inNamedMonth(MonthDay, month: Int, year: Int?)
    case startOf(TimeUnit, ahead: Int)
    case endOf(TimeUnit, ahead: Int)
    /// "in two weeks", "a week from Monday"
    case shifted(DayReference, Amount)
    /// The nth of those days of the week after a day, or below 0 before it: "the Monday before Thanksgiving".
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
    /// "until", "through" include the day; "before" does not.
    var isInclusive = true
}

/// A stretch of every day; either end may be open.
struct Window: Hashable, Sendable {
    var from: WrittenClock?
    var to: WrittenClock?
    /// "between 2 and 3": some time in it.
    var isBetween = false
    /// "from 9 through 10": with a run at its end.
    var includesEnd = false
    /// Business hours bring their days along.
    var isBusinessHours = false

    static func hour(_ hour: Int) -> Window {
        Window(from: WrittenClock(hour: hour), to: WrittenClock(hour: hour, minute: 59))
    }
}

/// What "except" takes away.
struct Exception: Hashable, Sendable {
    var days: Set<Int> = []
    var months: Set<Int> = []
    var monthDays: [MonthDay] = []
    var dates: [CalendarDay] = []
    var window: Window?
    var times: [WrittenClock] = []
    /// "except Sunday morning": all runs of a day must lie there.
    var parts: [DayPart] = []

    var isOfDays: Bool { !days.isEmpty || !months.isEmpty || !monthDays.isEmpty || !dates.isEmpty }
    var isEmpty: Bool { !isOfDays && window == nil && times.isEmpty }
}

extension ArraySlice<Fragment> {
    /// From the first word of the first fragment to the last word of the last.
    var range: Range<Int> { (first?.range.lowerBound ?? 0)..<(last?.range.upperBound ?? 0) }
}
