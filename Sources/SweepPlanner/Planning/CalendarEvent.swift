import CivilTime

/// A date on which calendar arithmetic tends to go wrong.
package enum CalendarEvent: String, CaseIterable, Sendable {
    case monthEnd = "month-end"
    case leapDay = "leap-day"
    case europeSpring = "dst-europe-spring"
    case europeAutumn = "dst-europe-autumn"
    case usSpring = "dst-us-spring"
    case usAutumn = "dst-us-autumn"
    /// An ordinary date. A test that also fails on it depends on fixed dates of its own.
    case neutral = "neutral-date"

    private static let day = Span.days(1).milliseconds

    var cause: String { zone == nil ? rawValue : "daylight-saving" }

    /// A zone whose clocks change at this event.
    var zone: Zone? {
        switch self {
        case .europeSpring, .europeAutumn: Zone(identifier: "Europe/Berlin")
        case .usSpring, .usAutumn: Zone(identifier: "America/New_York")
        case .monthEnd, .leapDay, .neutral: nil
        }
    }

    /// When the clocks change, or when the day begins in UTC.
    private func instant(in year: Int) -> Instant? {
        func at(_ month: Int, _ day: Int, sundayHour hour: Int64? = nil) -> Instant? {
            guard let date = CivilDate(year: year, month: month, day: day) else { return nil }
            let days = date.daysSinceEpoch + (hour == nil ? 0 : (7 - date.weekday) % 7)
            return Instant.epoch + Span.days(Int64(days)) + Span.hours(hour ?? 0)
        }
        return switch self {
        // January is chosen because the month after it is the shortest.
        case .monthEnd: at(1, 31)
        case .leapDay: at(2, 29)
        case .europeSpring: at(3, 25, sundayHour: 1)
        case .europeAutumn: at(10, 25, sundayHour: 1)
        case .usSpring: at(3, 8, sundayHour: 7)
        case .usAutumn: at(11, 1, sundayHour: 6)
        case .neutral: nil
        }
    }

    /// Returns the start times from which a test encounters the next such event. Tests often depend on the time of day
    /// and the weekday at which they start, so both are kept where possible.
    func starts(for trace: Trace) -> [Instant] {
        let began = Instant(milliseconds: trace.start)
        guard began >= .epoch, began.isWritable else { return [] }
        let year = Zone.utc.civil(at: began).date.year
        guard year < 9_990,
            let event = (year...year + 8).compactMap(instant(in:)).first(where: { $0 > began + Span.days(1) })
        else { return [] }
        let timeOfDay = Span(milliseconds: trace.startsFrozen ? trace.start % Self.day : 0)
        guard zone != nil else {
            // Early in the UTC day it is still the day before in America. If a job's time zone is on another date, the
            // test is also started at noon UTC.
            let zones = trace.jobs.compactMap { Zone(identifier: $0.timezone) }
            let isAnotherDay = zones.contains { $0.civil(at: event + timeOfDay).date != Zone.utc.civil(at: event).date }
            return [event + timeOfDay] + (isAnotherDay && timeOfDay != .hours(12) ? [event + Span.hours(12)] : [])
        }
        var latest = Instant(milliseconds: event.milliseconds - event.milliseconds % Self.day) + timeOfDay
        if latest >= event { latest -= .days(1) }
        let times = trace.runs.isEmpty ? trace.jobs.compactMap(\.next) : trace.runs
        guard let last = times.max().map({ Instant(milliseconds: $0) - began }) else { return [latest] }
        if latest + last < event {
            return [event - min(.minutes(30), Span.minutes(max(1, last.milliseconds / 120_000)))]
        }
        guard Set(times).count > 1 else { return [latest] }
        // With several runs, some should come before the change and some after it.
        let toSameWeekday = (latest.milliseconds / Self.day - trace.start / Self.day + 6) % 7 + 1
        let earlier: [Instant] = [latest - Span.days(toSameWeekday), latest - Span.days(1)]
        return [earlier.first { $0 + last > event + Span.hours(3) } ?? latest]
    }

    /// Dates near `start`, with the same weekday and time of day, from which a test of that length misses the event.
    ///
    /// - Parameter zones: The time zones of the test's jobs.
    func neutralDates(around start: Instant, length: Span, zones: [Zone]) -> [Instant] {
        func offsets(from date: Instant) -> [Int] {
            zones.flatMap { [$0.offsetSeconds(at: date), $0.offsetSeconds(at: date + length)] }
        }
        func weeks(_ count: Int64) -> Instant {
            let date = start + Span.days(7 * count)
            // In some time zone, a day this near the month's end is one of the 29th to 31st.
            let isNearMonthEnd = !(2...27).contains(Zone.utc.civil(at: date).date.day)
            return isNearMonthEnd ? date + Span.days(7 * count.signum()) : date
        }
        switch self {
        // Only later dates are tried, because the year that follows an earlier one includes 29 February.
        case .leapDay, .neutral:
            let counts: [Int64] = [length < .days(4) ? 3 : 2] + Array(1...50)
            let dates = counts.map(weeks)
            return [dates.first { offsets(from: $0) == offsets(from: start) } ?? dates[0]]
        case .monthEnd: return [weeks(length < .days(6) ? -1 : -2), weeks(2)]
        case .europeSpring, .europeAutumn, .usSpring, .usAutumn:
            return [weeks(-min(16, max(0, length.milliseconds) / (7 * Self.day) + 2)), weeks(2)]
        }
    }
}
