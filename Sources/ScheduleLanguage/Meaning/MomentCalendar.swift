internal import CivilTime

/// Resolves day references to dates, relative to a given current time and zone.
struct MomentCalendar {
    let now: Instant
    let zone: Zone
    let today: CivilDate
    /// Minutes since midnight, as the zone's clocks show.
    let minuteOfDay: Int

    init(now: Instant, zone: Zone) {
        self.now = now
        self.zone = zone
        let civil = zone.civil(at: now)
        today = civil.date
        minuteOfDay = civil.hour * 60 + civil.minute
    }

    // MARK: Instants

    /// Returns the instant of a local time. Throws if a daylight-saving change skips that time.
    func instant(_ date: CivilDate, minute: Int) throws(Refusal) -> Instant {
        guard let local = CivilDateTime(date: date, hour: minute / 60, minute: minute % 60) else {
            throw .impossibleTime("\(minute / 60):\(minute % 60)")
        }
        switch zone.resolve(local) {
        case .unique(let instant), .overlap(let instant, _): return instant
        case .gap:
            throw .clarify(
                "skipped_time",
                "The clocks of \(zone.identifier) skip that time when summer time begins; choose another.")
        }
    }

    // MARK: Dates

    /// Resolves a day to a date. `minute` is the time of the run, which decides whether today still counts.
    func date(of day: DayReference, minute: Int?) throws(Refusal) -> CivilDate {
        switch day {
        case .daysAhead(let days): return today.adding(days: days)
        case .coming(let weekday):
            let date = today.adding(days: (weekday - today.weekday + 7) % 7)
            return isOver(date, minute) ? date.adding(days: 7) : date
        case .inWeek(let weekday, let ahead): return start(of: .week, ahead: ahead).adding(days: (weekday + 6) % 7)
        case .date(let day): return try date(named: day.written, in: day.year, minute, day.date)
        case .inYear(var day, let ahead):
            day.year = today.year + ahead
            return try date(of: .date(day), minute: minute)
        case .inPeriod(let day, let unit, let ahead):
            let month = start(of: unit, ahead: day.isFromEnd ? ahead + 1 : ahead).adding(days: day.isFromEnd ? -1 : 0)
            return try date(of: .inNamedMonth(day, month: month.month, year: month.year), minute: minute)
        case .inMonth(let day):
            return try date(named: "that day in any month", in: nil, minute) { year in
                (1...12).lazy.compactMap { day.date(month: $0, year: year) }.first { !isOver($0, minute) }
            }
        case .inNamedMonth(let day, let month, let year):
            return try date(named: "that day in month \(month)", in: year, minute) { day.date(month: month, year: $0) }
        case .startOf(let unit, let ahead): return start(of: unit, ahead: ahead)
        // The week ends on Friday, as at work.
        case .endOf(.week, let ahead): return start(of: .week, ahead: ahead).adding(days: 4)
        case .endOf(let unit, let ahead): return start(of: unit, ahead: ahead + 1).adding(days: -1)
        case .shifted(let base, let amount):
            // If the shifted day has already passed, the next occurrence of the base date is used.
            let later: Int64 = if case .inMonth = base { 28 } else { 365 }
            return try moved(base, seenIn: [-14, 0, later]) { date throws(Refusal) in try adding(amount, to: date) }
        case .counted(let count, let weekdays, let base):
            return try moved(base, seenIn: [-14, 0]) { date in
                let days = (1...).lazy.map { date.adding(days: $0 * count.signum()) }
                return Array(days.filter { weekdays.contains($0.weekday) }.prefix(abs(count))).last ?? date
            }
        }
    }

    /// Resolves a day that is counted from `base`. If the base occurs every month or year, it is resolved as of each of
    /// the `offsets`, in days from now, until the result is not in the past. So on 26 December, "the Monday after
    /// Christmas" is less than a week away.
    private func moved(_ base: DayReference, seenIn offsets: [Int64], by move: (CivilDate) throws(Refusal) -> CivilDate)
        throws(Refusal) -> CivilDate
    {
        for days in offsets where base.comesAgain {
            let result = try move(MomentCalendar(now: now + .days(days), zone: zone).date(of: base, minute: nil))
            if result >= today { return result }
        }
        return try move(date(of: base, minute: nil))
    }

    private func isOver(_ date: CivilDate, _ minute: Int?) -> Bool {
        date < today || date == today && minute.map { $0 <= minuteOfDay } == true
    }

    /// Returns the date in `year`, or its next occurrence if `year` is nil.
    private func date(named name: String, in year: Int?, _ minute: Int?, _ date: (Int) -> CivilDate?) throws(Refusal)
        -> CivilDate
    {
        // The 29th of February can be eight years away.
        let next = (today.year...today.year + 8).lazy.compactMap(date).first { !isOver($0, minute) }
        guard let found = year.map(date) ?? next else { throw .impossibleDate(name) }
        return found
    }

    /// The first day of a period. Weeks start on Monday.
    func start(of unit: TimeUnit, ahead: Int) -> CivilDate {
        if unit == .week { return today.adding(days: 7 * ahead - (today.weekday + 6) % 7) }
        guard let months = unit.months else { return today.adding(days: ahead) }
        return today.adding(days: 1 - today.day).adding(months: ahead * months - (today.month - 1) % months)
    }

    func adding(_ amount: Amount, to date: CivilDate) throws(Refusal) -> CivilDate {
        guard amount.count < 10_000 else { throw .tooFar }
        if let months = amount.unit.months { return date.adding(months: months * amount.count) }
        return date.adding(days: amount.seconds / 86_400)
    }
}
