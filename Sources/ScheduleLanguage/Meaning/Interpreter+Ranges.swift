internal import CivilTime

/// Reads a schedule's start and its end in the light of each other.
extension Interpreter {
    /// "until 5pm through Friday", "between 9am and 5pm until 3pm"
    func checkEnds() throws(Refusal) {
        if frame.hasTwoEnds { throw .twoBounds }
        guard frame.end?.day == nil, let end = frame.end?.clock, let window = frame.windows.last else { return }
        // The window's am and pm are not settled yet.
        if window.to.map({ $0.minuteOfDay % 720 }) != end.minuteOfDay % 720 { throw .twoBounds }
    }

    /// "every day at 9am *before June*": the parser leaves this to the task, as it does "before everybody leaves".
    func checkUnreadEnd() throws(Refusal) {
        guard frame.end == nil, frame.lasting == nil, frame.runs == nil else { return }
        // In "every year on March 15, before April", it is no end.
        guard !frame.isYearly, frame.dates.isEmpty, frame.months == nil else { return }
        let reader = utterance.reader
        for last in 0..<reader.count where utterance.taken[last] {
            let next = reader.isMark(last + 1, ",") ? last + 2 : last + 1
            let before = reader.skipping(reader.skipping(next, "and but"), "ending stopping finishing end stop")
            guard reader.word(before) == "before", !utterance.taken[before] else { continue }
            let period = reader.skipping(before + 1, "the next")
            let isPeriod = reader.month(period) != nil || reader.isWord(period, "spring summer autumn fall winter")
            if isPeriod, reader.endsPhrase(period + 1) || reader.isYear(period + 1) {
                throw .clarify("ambiguous_end", "On which day does it end? Say for example 'until May 31'.")
            }
        }
    }

    /// "on Friday nights from 10pm to 2am" ends on Saturday, but one cron expression has the same hours on each day.
    func checkNightsOfWeekdays(firstMinute: Int?) throws(Refusal) {
        let isNight =
            [.evening, .night].contains(where: frame.dayParts.contains)
            || utterance.reader.mentions("weeknight weeknights")
        guard isNight, let firstMinute, let days = frame.days?.days, days.count < 7 else { return }
        for window in frame.windows {
            guard let from = window.from?.minuteOfDay, let to = window.to?.minuteOfDay, to < from, firstMinute <= to
            else { continue }
            throw .clarify(
                "ambiguous_end",
                "That night ends on the next day. Give each day its hours, for example 'every hour on Fridays from 10pm "
                    + "to 11:59pm and every hour on Saturdays from 12am to 2am'.")
        }
    }

    /// Gives an end that is only a time the day of the start, or the next: "starting at 8pm tonight until 11pm".
    mutating func dateEndFromStart() throws(Refusal) {
        guard let start = frame.start, let from = start.clock, let to = frame.end?.clock else { return }
        let isOvernight = to.minuteOfDay <= from.minuteOfDay
        guard frame.end?.day == nil else {
            // "starting at 8pm until 2am tomorrow": a start without a day opens a window that closes at midnight.
            if start.day == nil, isOvernight, frame.timeStep != nil { throw .unclearEnd }
            return
        }
        guard let day = start.day else { return }
        // "from 8pm tonight until 11" can end in the evening or in the morning.
        let isInDoubt = isOvernight && (!to.hasMeridiem || to.hour >= 12) && from.minuteOfDay - to.minuteOfDay < 12 * 60
        guard !frame.hasDay, !isInDoubt else { throw .unclearEnd }
        frame.end?.day = .on(try asker.date(of: day, minute: nil).adding(days: isOvernight ? 1 : 0))
    }

    /// Lets the window of a single day end on the next: "tonight from 10pm until 2am".
    mutating func extendOvernightWindow() throws(Refusal) {
        guard let day = frame.start?.day, frame.start == frame.end else { return }
        for window in frame.windows {
            guard let from = window.from, let to = window.to, to.minuteOfDay < from.minuteOfDay else { continue }
            guard frame.windows.count == 1, !frame.hasDay else { throw .unclearEnd }
            frame.start?.clock = from
            frame.end = BoundPoint(day: .on(try asker.date(of: day, minute: nil).adding(days: 1)), clock: to)
        }
    }

    /// Moves a start without a year into the past, if today is within the range: "from December 28 to January 3".
    mutating func joinBegunRange(lastMinute: Int?) throws(Refusal) {
        guard let day = frame.start?.day, day.comesEveryYear else { return }
        let next = try asker.date(of: day, minute: nil)
        let previous = try MomentCalendar(now: asker.now - .days(365), zone: asker.zone).date(of: day, minute: nil)
        guard previous < asker.today, next > asker.today.adding(months: 1), !namesComingYear else { return }
        let isRecent = previous.adding(months: 2) > asker.today
        // "starting" looks ahead, unless that day has only just passed.
        guard isRecent || !utterance.reader.mentions("starting beginning commencing effective") else { return }
        if let end = frame.end?.day {
            // In March, "from June 1 to May 31" means the coming year, and "from September 1 to June 30" this one.
            let last = try asker.date(of: end, minute: lastMinute)
            guard last < (isRecent ? next : next.adding(months: -1)) else { return }
            // In its last month, a long season means the coming one: "from November 1 to March 31".
            guard isRecent || last >= asker.today.adding(months: 1) else { return }
        } else {
            guard isRecent, let lasting = frame.lasting, frame.end == nil else { return }
            let last = try asker.adding(lasting, to: previous).adding(days: -1)
            guard last >= asker.today, last < next.adding(months: -1) else { return }
            (frame.end, frame.lasting) = (BoundPoint(day: .on(last)), nil)
        }
        frame.start?.day = .on(previous)
    }

    /// "from next September 1", "from this September 1", "until next June 30"
    private var namesComingYear: Bool {
        let reader = utterance.reader
        return (0..<reader.count).contains { reader.isWord($0, "next this coming") && reader.month($0 + 1) != nil }
    }

    /// Ends "from March 15 through June" and "through next week" on the last day of that period.
    mutating func includeLastPeriod() {
        let reader = utterance.reader
        guard let through = (0..<reader.count).last(where: { reader.word($0) == "through" }) else { return }
        switch frame.end?.day {
        case .inNamedMonth(.day(1), let month, let year)? where reader.month(through + 1) == month:
            frame.end?.day = .inNamedMonth(.fromEnd(0), month: month, year: year)
        case .inNamedMonth(.day(1), 1, let year?)? where reader.isYear(through + 1):
            frame.end?.day = .inNamedMonth(.fromEnd(0), month: 12, year: year)
        case .startOf(let unit, let ahead)? where reader.word(through + 1) == "next":
            frame.end?.day = unit == .week ? .inWeek(weekday: 0, ahead: ahead) : .endOf(unit, ahead: ahead)
        default: break
        }
    }
}

extension DayReference {
    static func on(_ date: CivilDate) -> DayReference {
        .date(CalendarDay(month: date.month, day: date.day, year: date.year))
    }

    fileprivate var comesEveryYear: Bool {
        switch self {
        case .date(let day): day.year == nil
        case .inNamedMonth(_, _, let year): year == nil
        default: false
        }
    }
}

extension Refusal {
    static let twoBounds = clarify("two_bounds", "Two starts or ends were given; which one is meant?")
    fileprivate static let unclearEnd = clarify(
        "ambiguous_end",
        "When does it end? Say for example 'from 10pm tonight until 2am tomorrow', or 'between 9am and 5pm' for every day."
    )
}
