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

    /// "every day at 9am *before June*" asks for the last day, unless it only limits a number of runs or a duration.
    mutating func applyDeadline() throws(Refusal) {
        // In "every year on March 15, before April", it is no end.
        guard let deadline, frame.end == nil, !frame.isYearly, frame.dates.isEmpty, frame.months == nil else { return }
        guard frame.lasting != nil || frame.runs != nil else {
            throw .clarify("ambiguous_end", "On which day does it end? Say for example 'until May 31'.")
        }
        guard let day = deadline.day else { return notes.append("the season is assumed not to end the runs") }
        frame.end = BoundPoint(day: day, isInclusive: false)
    }

    /// Chooses the year of a range that has none and includes today: "from December 28 to January 3".
    mutating func joinBegunRange(lastMinute: Int?) throws(Refusal) {
        guard let day = frame.start?.day, day.comesEveryYear, !namesComingYear else { return }
        let next = try asker.date(of: day, minute: nil)
        let previous = try MomentCalendar(now: asker.now - .days(365), zone: asker.zone).date(of: day, minute: nil)
        guard previous < asker.today, next > asker.today else { return }
        let isRecent = previous.adding(months: 2) > asker.today
        var last: CivilDate?
        if let end = frame.end?.day {
            last = try asker.date(of: end, minute: lastMinute)
        } else if let lasting = frame.lasting {
            last = try asker.adding(lasting, to: previous).adding(days: -1)
        }
        let hasBegun = last.map((asker.today..<next).contains) ?? false
        if hasBegun, let last, meansBegunRange(endingOn: last, nextStart: next, isRecent: isRecent) {
            if frame.end == nil { (frame.end, frame.lasting) = (BoundPoint(day: .on(last)), nil) }
            frame.start?.day = .on(previous)
            notes.append("the range is assumed to have begun on \(previous)")
        } else if hasBegun || isRecent {
            notes.append("the start is assumed to be on \(next)")
        }
    }

    private func meansBegunRange(endingOn last: CivilDate, nextStart: CivilDate, isRecent: Bool) -> Bool {
        // In March, "from June 1 to May 31" means the coming year, and "from September 1 to June 30" this one.
        let isWholeYear = last >= nextStart.adding(months: -1)
        if isRecent { return frame.end != nil || !isWholeYear }
        let looksAhead = utterance.reader.mentions("starting beginning commencing effective")
        // In its last month, a long season means the coming one: "from November 1 to March 31".
        return frame.end != nil && !looksAhead && !isWholeYear && last >= asker.today.adding(months: 1)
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
}
