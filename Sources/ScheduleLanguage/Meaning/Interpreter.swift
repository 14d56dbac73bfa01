internal import CivilTime

/// Interprets one frame. It decides whether the schedule recurs, and at which times and on which days it runs.
struct Interpreter {
    var frame: Frame
    let utterance: Utterance
    let calendar: MomentCalendar
    /// The calendar in the request's zone. "Tomorrow" is resolved here even if the time is given in another zone.
    let asker: MomentCalendar
    let deadline: Deadline?
    let guess: SecondGuess?
    lazy var halfOfDay = HalfOfDay(utterance: utterance, now: calendar.minuteOfDay, zone: frame.zone, guess: guess)
    var notes: [String] = []
    var isDayAssumed = false
    var isStartDayAssumed = false

    mutating func schedule() throws(Refusal) -> Schedule {
        noteOwnZone()
        dropPartOfTask()
        try makeStep()
        makePeriod()
        try checkFrame()
        try checkEnds()
        try moveTimeToStart()
        try makeWindowOfBounds()
        try settleWindows()
        try settleBounds()
        try boundByMoment()
        startEvent()
        let isRecurring = try self.isRecurring()
        let meaning: Meaning = isRecurring ? .recurring(try recurrence()) : .once(try instants())
        return Schedule(
            meaning: meaning, zone: calendar.zone, notes: notes + halfOfDay.notes, isDayAssumed: isDayAssumed)
    }

    private mutating func noteOwnZone() {
        let reader = utterance.reader
        guard let zone = frame.zone, let name = reader.tokens.first(where: { reader.ownZones[$0.text] == zone }) else {
            return
        }
        notes.append("\(name.text.uppercased()) is assumed to be the time of \(zone)")
    }

    /// The nights of "plan date nights every Sunday" suit "at 8", but say nothing about "at 2:00" or "at 10am".
    private mutating func dropPartOfTask() {
        guard let part = frame.dayParts.first, utterance.reader.hasOnlyKindsOfDay else { return }
        let hours = frame.times.map { try? ClockReading.applying(part, to: $0).hour }
        if hours.contains(where: { $0 == nil || part == .night && $0 ?? 0 < 6 }) { frame.dayParts = [] }
    }

    /// Converts "4 times an hour" and "at 20 past" to intervals, so that the same bounds and checks apply to them.
    private mutating func makeStep() throws(Refusal) {
        if let (count, unit) = frame.perUnit, unit < .day, frame.minutes.count != count {
            guard unit == .hour, count > 0, 60 % count == 0 else {
                throw .clarify("times_not_said", "Runs cannot be spread evenly \(count) times; name the minutes.")
            }
            let step = Amount(count: 60 / count, unit: .minute)
            guard [step, nil].contains(frame.timeStep) else { throw .twoIntervals }
            (frame.timeStep, frame.perUnit) = (step, nil)
        }
        if !frame.minutes.isEmpty, frame.times.isEmpty, frame.timeStep == nil {
            frame.timeStep = Amount(count: 1, unit: .hour)
        }
    }

    /// Converts an offset to the week, month or year that contains the named day: "in two weeks, Friday", "the 5th in 2
    /// months", "Easter in two years".
    private mutating func makePeriod() {
        guard frame.moments.count == 1, case .shifted(.today, let amount) = frame.moments[0], frame.period == nil,
            amount.unit == .week && frame.days?.repetition == .single
                || amount.unit == .year && !frame.dates.isEmpty && !frame.isYearly
                || amount.unit == .month && frame.monthDays?.scope == .unspecified && frame.monthDays?.isEvery == false,
            frame.dayStep == nil, frame.timeStep == nil
        else { return }
        (frame.period, frame.moments) = ((amount.unit, amount.count), [])
    }

    // MARK: Once or repeating

    private func checkFrame() throws(Refusal) {
        if let amount = frame.timeStep, amount.unit == .second, amount.count % 60 != 0 {
            throw .clarify(
                "below_the_minute",
                "Schedules with five fields go down to the minute; \(amount.count) seconds is less exact than that.")
        }
        if let minute = frame.minutes.first(where: { !(0...59).contains($0) }) {
            throw .clarify("impossible_time", "An hour has no minute \(minute).")
        }
        if frame.timeStep != nil, !frame.dayParts.isEmpty, frame.windows.isEmpty, frame.times.isEmpty {
            throw .clarify("window_not_said", "From when to when? Say for example 'between 8am and noon'.")
        }
        let days = [!frame.moments.isEmpty, !frame.dates.isEmpty, frame.monthDays != nil]
        guard days.count(where: \.self) < 2, frame.months == nil || frame.moments.isEmpty && frame.dates.isEmpty else {
            throw .twoDays
        }
        // "the 4th day next week"
        if frame.period?.unit == .week, frame.monthDays != nil, frame.days == nil { throw .twoDays }
        // "every day at 6 and at 18 on Sunday"
        if frame.dayStep == .day, let days = frame.days, days.repetition == .single, !days.isGroup {
            throw .clarify("two_days", "Every day, or only on the day that is named? Both were said.")
        }
        if let runs = frame.runs, runs < 1 || runs > 1000 {
            throw .clarify("impossible_count", "A schedule can be limited to 1 to 1000 runs.")
        }
    }

    /// Documented: schedule-language 3: "on Monday at 9" is once, "every Monday" and "Mondays" repeat.
    private mutating func isRecurring() throws(Refusal) -> Bool {
        if !frame.elapsed.isEmpty || !frame.stamps.isEmpty { return false }
        if frame.timeStep != nil || frame.perUnit != nil || !frame.minutes.isEmpty { return true }
        if let period = frame.period, frame.dayStep == nil, frame.monthDays == nil, frame.dates.isEmpty,
            frame.moments.isEmpty, frame.days.map({ $0.repetition == .single }) ?? true
        {
            // "Monday next week" names a day, but "next week" alone does not.
            guard let days = frame.days, period.unit == .week else {
                throw .clarify("day_not_said", "On which day of that \(period.unit.word)?")
            }
            frame.moments = days.days.sorted().map { .inWeek(weekday: $0, ahead: period.ahead) }
            (frame.days, frame.period) = (nil, nil)
            return false
        }
        if !frame.moments.isEmpty {
            guard frame.dayStep == nil, frame.days?.repetition != .always, frame.monthDays?.isEvery != true else {
                throw .onceOrRepeating
            }
            return false
        }
        // "January 20 to 22, daily" runs once on each of those days.
        if !frame.dates.isEmpty, frame.dayStep == .day, !frame.isYearly {
            guard frame.dates.count > 1 else { throw .onceOrRepeating }
            return false
        }
        // "at 8:00 and 12:00 except on weekends"
        if frame.dayStep != nil || frame.isYearly || frame.exceptions.contains(where: \.isOfDays) { return true }
        if let days = frame.days, days.repetition != .single { return true }
        if let days = frame.monthDays, try monthDaysRecur(days) { return true }
        if let months = frame.months, months.isRecurring {
            // "worm the sheep in March and June" does not mean every day of those months.
            guard frame.hasTime || months.isEvery || frame.days != nil || frame.monthDays != nil
            else { throw .noMonthDay }
            return true
        }
        if frame.runs == 1 { return false }
        if frame.runs != nil {
            throw .clarify("interval_not_said", "So many times, but how often? Say for example 'every day'.")
        }
        if !frame.dates.isEmpty { return datesRecur() }
        if !frame.windows.isEmpty, frame.times.isEmpty, frame.days != nil || !frame.hasDay { return true }
        if frame.monthDays != nil { return false }
        if let days = frame.days { return try singleDaysRecur(days) }
        if frame.months != nil, isOfJob, frame.hasTime { return true }
        guard frame.months == nil else { throw .noMonthDay }
        guard try timesRecur() else { return false }
        notes.append("every day is assumed")
        return true
    }

    /// Whether the task is an automated job or has no verb. Such a task recurs in cases where a reminder would run
    /// once.
    var isOfJob: Bool { utterance.verb == .none || utterance.verb == .job }

    private func monthDaysRecur(_ days: MonthDays) throws(Refusal) -> Bool {
        switch days.scope {
        case .everyMonth, .everyMonths, .quarter, .span: return true
        case .theMonth:
            if days.isMonthEnd, days.isNamed, !days.isEvery { return isOfJob }
            return !days.isMonthEnd || days.isEvery || frame.dayStep != nil
        case .months(let months):
            let isWeekday = days.days[0].weekday != nil && !utterance.reader.mentions("annual yearly")
            let isDate = isWeekday || utterance.reader.mentions("beginning start middle end")
            return days.isEvery || months.count > 1 || utterance.verb == .job || isOfJob && frame.hasTime && !isDate
        case .unspecified:
            if days.isEvery || frame.months != nil || frame.start?.day != nil { return true }
            guard days.days.count > 1, days.days.count != frame.days?.days.count else { return false }
            if utterance.verb != .reminder { return true }
            throw .clarify(
                "once_or_every_month", "Is that once, or every month? Say 'of every month' or name the month.")
        case .ahead: return false
        }
    }

    /// "on the 1st of March, June and September" is a yearly plan; single dates are not.
    private func datesRecur() -> Bool {
        let isPlan =
            frame.dates.count > 1 && Set(frame.dates.map(\.day)).count == 1
            && frame.dates.allSatisfy { $0.year == nil && $0.holiday == nil }
        return isPlan && (frame.dates.count > 2 || isOfJob)
    }

    private func singleDaysRecur(_ days: DayNames) throws(Refusal) -> Bool {
        if isOfJob, frame.months != nil || frame.isOneOfSeveral { return true }
        guard frame.months == nil else { throw .ambiguousDays }
        guard days.days.count > 1 else { return false }
        if days.isGroup, days.days == [0, 6] {
            throw .clarify("once_or_every_week", "This weekend or every weekend? Say 'this' or 'every'.")
        }
        if isOfJob || days.days.count > 2 { return true }
        throw .ambiguousDays
    }

    /// Whether a time without a day means every day. A bare "at 9" does, but with a task it usually means the next
    /// 9:00.
    private func timesRecur() throws(Refusal) -> Bool {
        guard !frame.times.isEmpty || !frame.dayParts.isEmpty else { throw .noTime }
        // "at 3pm for 90 minutes" is the length of one run.
        let isBounded = frame.end != nil || frame.lasting?.seconds ?? 0 >= 86_400
        switch utterance.verb {
        case .none:
            if !utterance.hasObject || isBounded { return true }
            guard utterance.isErrand, frame.times.count == 1 else { throw .onceOrEveryDay }
            return false
        // An automated job before 6am is assumed to run every night: "rotate the logs at midnight".
        case .job where frame.times.contains { $0.hour < 6 }: return true
        case .job, .reminder, .other: return frame.start != nil || isBounded
        }
    }
}
