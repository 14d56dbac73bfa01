package import CivilTime
internal import Cron

/// Makes the jobs of a schedule: cron expressions, bounds, first and last runs.
struct JobBuilder {
    let schedule: Schedule
    let request: ScheduleRequest
    /// The template from `Wording`, which has every field except those of the schedule.
    let wordedJob: JobConfiguration

    /// A cron with the instants between which it runs.
    private struct Part {
        let text: String
        let first: Instant
        var last: Instant?

        /// Parsed only when needed: a list of dates has dozens of parts whose runs are already known.
        var spec: CronSpec? { try? CronSpec(parsing: text) }
    }

    /// The number of runs to cover when dates must be listed individually and the prompt gives no count.
    private static let listedRuns = 50

    func jobs() throws(Refusal) -> [JobConfiguration] {
        switch schedule.meaning {
        case .once(let instants): instants.map(single)
        case .recurring(let recurrence): try repeating(recurrence)
        }
    }

    private func job(notes: [String]) -> JobConfiguration {
        var job = wordedJob
        job.timezone = schedule.zone.identifier
        if !notes.isEmpty {
            let key = notes.contains { $0.hasPrefix("approximate") } ? "approximation" : "note"
            job.metadata.insert(JobConfiguration.Entry(key: key, value: notes.joined(separator: "; ")), at: 0)
        }
        return job
    }

    // MARK: Once

    private func single(_ instant: Instant) -> JobConfiguration {
        var job = job(notes: schedule.notes)
        let text = rfc3339(instant)
        let civil = schedule.zone.civil(at: instant)
        let cron = civil.second == 0 ? "\(civil.minute) \(civil.hour) \(civil.date.day) \(civil.date.month) *" : nil
        // The end date stops the cron expression from running again a year later.
        (job.nextRunAt, job.cronExpression, job.endDate) = (text, cron, cron == nil ? nil : text)
        // A start date is needed if the expression also matches an earlier year, as with "March 1 next year".
        let next = cron.flatMap { try? CronSpec(parsing: $0) }?.next(after: request.now, in: schedule.zone)
        job.startDate = next == instant ? nil : text
        return job
    }

    // MARK: Repeating

    private func repeating(_ recurrence: Recurrence) throws(Refusal) -> [JobConfiguration] {
        var notes = schedule.notes
        var parts = try self.parts(recurrence, notes: &notes).sorted { ($0.first, $0.text) < ($1.first, $1.text) }
        if let end = try lastInstant(parts, recurrence) { parts = parts.compactMap { bounded($0, through: end) } }
        guard !parts.isEmpty else {
            throw .clarify("never_runs", "That schedule never runs between its start and its end.")
        }
        guard parts.count <= 60 else {
            throw .clarify("not_expressible", "That schedule needs too many cron expressions; choose a simpler one.")
        }
        if parts.count > 1 { notes.append("\(parts.count) jobs together make this schedule") }
        var template = job(notes: notes)
        template.recurrence = nearest(recurrence)
        return parts.map { part in
            var job = template
            job.cronExpression = part.text
            job.nextRunAt = rfc3339(part.first)
            job.startDate = job.nextRunAt
            job.endDate = part.last.map(rfc3339)
            return job
        }
    }

    /// Returns the closest value of the `recurrence` field.
    ///
    /// Documented: schedule-language 1. The cron expression holds the detail that this field cannot.
    private func nearest(_ recurrence: Recurrence) -> JobConfiguration.Recurrence {
        let days = recurrence.days
        let perDay = recurrence.minutes.count
        if perDay > 24 || recurrence.unit == .minute { return .everyMinute }
        if perDay > 3 || recurrence.unit == .hour { return .everyHour }
        if !days.dates.isEmpty { return .yearly }
        if !days.monthDays.isEmpty {
            if days.monthDays.count > 8 { return .daily }
            return days.months.map { $0.count <= 2 } ?? false ? .yearly : .monthly
        }
        guard let weekdays = days.weekdays else { return .daily }
        return weekdays.count >= 5 ? .daily : .weekly
    }

    /// Returns the schedule's cron expressions, each with its first run that is after now and not before the start.
    private func parts(_ recurrence: Recurrence, notes: inout [String]) throws(Refusal) -> [Part] {
        let afterNow = request.now + .milliseconds(1)
        let from = recurrence.start.map { max(afterNow, instant($0)) } ?? afterNow
        let firstDay = schedule.zone.civil(at: from).date
        let plan = try DayPlan.plan(recurrence.days, from: firstDay.year)
        let times = recurrence.minutes.groups.map { CronText.times(minutes: $0.minutes, hours: $0.hours) }
        var parts = plan.cronDays.flatMap { days in
            times.compactMap { part("\($0) \(CronText.days(days))", from: from, in: days.years) }
        }
        if plan.cronDays.contains(where: { $0.years != nil }) {
            notes.append("note: the last days of February are given for \(DayPlan.februaryYears) years")
        }
        guard let listed = plan.listed else { return parts }
        // Dates in a list become cron expressions with a first and a last run, exact up to a last date that the note
        // names.
        let perDay = max(recurrence.minutes.count, 1)
        let wanted = recurrence.runs ?? Self.listedRuns
        let limit = min(max((wanted + perDay - 1) / perDay + 1, 12), Self.listedRuns + 2)
        let dates = DateList.dates(listed, from: firstDay, through: recurrence.end?.date, limit: limit)
        for time in times { parts += self.parts(time, on: dates, from: from) }
        if dates.count == limit, let last = dates.last {
            notes.append("note: cron has no such day of the month; the dates are given one by one until \(last)")
        }
        return parts
    }

    /// Returns the expression with its first run at or after `from`, limited to `years`, or nil if it never runs then.
    private func part(_ text: String, from: Instant, in years: ClosedRange<Int>?) -> Part? {
        let start = years.flatMap { CivilDate(year: $0.lowerBound, month: 1, day: 1) }.flatMap(midnight)
        let end = years.flatMap { CivilDate(year: $0.upperBound + 1, month: 1, day: 1) }.flatMap(midnight)
        guard let first = (try? CronSpec(parsing: text))?.next(atOrAfter: max(from, start ?? from), in: schedule.zone)
        else { return nil }
        let part = Part(text: text, first: first)
        return end.map { bounded(part, through: $0 - .milliseconds(1)) } ?? part
    }

    /// The cron expressions that run at some times of day on just those dates. One daily cron finds the runs of all of
    /// them.
    private func parts(_ time: String, on dates: [CivilDate], from: Instant) -> [Part] {
        guard let daily = try? CronSpec(parsing: time + " * * *") else { return [] }
        var runs: [CivilDate: ClosedRange<Instant>] = [:]
        for date in dates {
            let first = midnight(date).flatMap { daily.next(atOrAfter: max(from, $0), in: schedule.zone) }
            let last = midnight(date.adding(days: 1)).flatMap { daily.previous(before: $0, in: schedule.zone) }
            if let first, let last, first <= last { runs[date] = first...last }
        }
        return DateList.stretches(dates.filter { runs[$0] != nil }).compactMap { stretch in
            let text = "\(time) \(stretch.day) \(CronText.months(stretch.months)) *"
            return runs[stretch.first].map {
                Part(text: text, first: $0.lowerBound, last: runs[stretch.last]?.upperBound)
            }
        }
    }

    private func midnight(_ date: CivilDate) -> Instant? { CivilDateTime(date: date).map(instant) }

    /// Returns the instant of a local time, or that of the daylight-saving change if it skips the time.
    private func instant(_ local: CivilDateTime) -> Instant {
        switch schedule.zone.resolve(local) {
        case .unique(let instant), .overlap(let instant, _), .gap(let instant): instant
        }
    }

    // MARK: Ends

    /// Returns the earliest of the limits set by the end date, the number of runs and the duration.
    private func lastInstant(_ parts: [Part], _ recurrence: Recurrence) throws(Refusal) -> Instant? {
        var ends = [recurrence.end.map(instant), recurrence.runs.flatMap { instantOfRun($0, parts) }]
        if let amount = recurrence.lasting, let first = parts.first?.first {
            ends.append(try end(of: amount, from: first))
        }
        return ends.compactMap(\.self).min()
    }

    /// Returns the last instant of a duration. Days and longer units count from the first run and exclude their end.
    /// Hours and minutes count from now.
    private func end(of amount: Amount, from first: Instant) throws(Refusal) -> Instant {
        if amount.unit < .day { return request.now + .seconds(Int64(amount.seconds)) }
        let civil = schedule.zone.civil(at: first)
        let date = try MomentCalendar(now: request.now, zone: schedule.zone).adding(amount, to: civil.date)
        guard let local = CivilDateTime(date: date, hour: civil.hour, minute: civil.minute) else { return first }
        return instant(local) - .milliseconds(1)
    }

    private func instantOfRun(_ count: Int, _ parts: [Part]) -> Instant? {
        let wanted = min(count, 1000)
        let runs = parts.flatMap { part in
            sequence(first: part.first) { [spec = part.spec] in spec?.next(after: $0, in: schedule.zone) }
                .prefix(wanted).prefix { $0 <= part.last ?? $0 }
        }
        return Set(runs).sorted().prefix(wanted).last
    }

    /// Ends the part with its last run at or before `end`. Returns nil if it has no such run.
    private func bounded(_ part: Part, through end: Instant) -> Part? {
        guard let last = part.spec?.previous(before: end + .milliseconds(1), in: schedule.zone), last >= part.first
        else { return nil }
        return Part(text: part.text, first: part.first, last: min(last, part.last ?? last))
    }

    private func rfc3339(_ instant: Instant) -> String { JobConfiguration.text(of: instant, in: schedule.zone) }
}

extension JobConfiguration {
    /// Documented: schedule-language 1: the numeric offset of the zone at that date, `Z` only in UTC.
    package static func text(of instant: Instant, in zone: Zone) -> String {
        let offset = zone.offsetSeconds(at: instant)
        let text = instant.rfc3339(offsetSeconds: offset)
        return offset == 0 && zone != .utc && text.hasSuffix("Z") ? text.dropLast() + "+00:00" : text
    }
}
