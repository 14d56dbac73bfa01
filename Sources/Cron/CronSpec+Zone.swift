public import CivilTime

/// Converts the local times that a spec matches into instants, allowing for a time zone's clock changes.
///
/// All instants are whole seconds. These rules apply when the clocks change:
/// - **A skipped time** (the clocks go forward) has no run. For example, `30 2 * * *` does not run on that day.
/// - **A repeated time** (the clocks go back) has one run, at its first occurrence. In the real server's dialect it has
///   two runs.
/// - **A spec that matches all 24 hours** (with `*`, `0-23` or `*/1`, for example) runs at both occurrences of a
///   repeated time, so that `*/15 * * * *` and `0 * * * *` never pause for an hour. If the clocks move by half an hour,
///   `0 * * * *` still runs on the full hours of local time.
/// - **`@every`** is not affected, because its next run is always one interval after the last.
///
/// Documented: product 6 (summer time). The search covers the years 0 to 9999, which are all that RFC 3339 can express.
extension CronSpec {
    /// Returns the first run after `instant`, or nil if there is none.
    ///
    /// For `@every`, `instant` is taken as the last run, and the result is one interval later.
    public func next(after instant: Instant, in zone: Zone) -> Instant? {
        switch rule {
        case .every(let interval): Self.withinRange(instant.secondsRoundedDown + interval.milliseconds / 1000)
        case .fields(let fields): first(of: fields, atOrAfter: instant.secondsRoundedDown + 1, in: zone)
        }
    }

    /// Returns the first run at or after `instant`, or nil if there is none.
    ///
    /// `@every` has no fixed times, so its result is one interval after `instant`, as in `next(after:in:)`.
    public func next(atOrAfter instant: Instant, in zone: Zone) -> Instant? {
        switch rule {
        case .every: next(after: instant, in: zone)
        case .fields(let fields): first(of: fields, atOrAfter: instant.secondsRoundedUp, in: zone)
        }
    }

    /// Returns the last run before `instant`, or nil if there is none.
    ///
    /// For `@every`, the result is one interval before `instant`.
    public func previous(before instant: Instant, in zone: Zone) -> Instant? {
        switch rule {
        case .every(let interval): Self.withinRange(instant.secondsRoundedUp - interval.milliseconds / 1000)
        case .fields(let fields):
            fields.last(atOrBefore: instant.secondsRoundedUp - 1, in: zone, repeats: repeats(fields))
        }
    }

    /// How many calendar years after the current one the real server's library searches.
    static let searchedYears = 5

    /// Whether a local time that occurs twice matches twice.
    private func repeats(_ fields: CronFields) -> Bool { fields.allowsEveryHour || library.contains(.repeatedTimes) }

    private func first(of fields: CronFields, atOrAfter second: Int64, in zone: Zone) -> Instant? {
        guard let found = fields.first(atOrAfter: second, in: zone, repeats: repeats(fields)) else { return nil }
        let start = Instant(seconds: second)
        guard library.contains(.fiveYearSearch), found - start > .days(365) else { return found }
        return zone.civil(at: found).date.year <= zone.civil(at: start).date.year + Self.searchedYears ? found : nil
    }

    private static func withinRange(_ second: Int64) -> Instant? {
        CronFields.searchedSeconds.contains(second) ? Instant(seconds: second) : nil
    }
}

extension CronFields {
    /// The search covers 0000-01-01T00:00:00Z to 9999-12-31T23:59:59Z.
    static let searchedSeconds: ClosedRange<Int64> = -62_167_219_200...253_402_300_799

    /// Returns the first instant at or after `second` (in Unix time) whose local time in `zone` matches.
    fileprivate func first(atOrAfter second: Int64, in zone: Zone, repeats: Bool) -> Instant? {
        var second = max(second, Self.searchedSeconds.lowerBound)
        // A period is an interval with one UTC offset. Each iteration returns or moves on to a later period.
        while second <= Self.searchedSeconds.upperBound {
            let period = zone.period(at: second)
            var clock = second + period.offsetSeconds
            if !repeats { clock = max(clock, period.firstNewClock) }
            guard let match = firstMatch(atOrAfter: clock) else { return nil }
            let (found, periodEnd) = (match - period.offsetSeconds, period.end)
            if found < periodEnd {
                return found <= Self.searchedSeconds.upperBound ? Instant(seconds: found) : nil
            }
            // No local time between `clock` and the match fits the spec, so the search can skip to just before the
            // match. It must not skip if a clock change is near, because that could repeat local times before `clock`.
            let isFarFromChange = clock - period.offsetSeconds < periodEnd - Self.leapMargin
            second = isFarFromChange ? max(periodEnd, found - Self.leapMargin) : periodEnd
        }
        return nil
    }

    /// Returns the last instant at or before `second` (in Unix time) whose local time in `zone` matches.
    fileprivate func last(atOrBefore second: Int64, in zone: Zone, repeats: Bool) -> Instant? {
        var second = min(second, Self.searchedSeconds.upperBound)
        while second >= Self.searchedSeconds.lowerBound {
            let period = zone.period(at: second)
            let clock = second + period.offsetSeconds
            guard let match = lastMatch(atOrBefore: clock) else { return nil }
            let found = match - period.offsetSeconds
            if found >= period.start, repeats || match >= period.firstNewClock {
                return found >= Self.searchedSeconds.lowerBound ? Instant(seconds: found) : nil
            }
            let beforePeriod = period.start - 1
            let isFarFromChange = second > period.start + Self.leapMargin
            second = isFarFromChange ? min(beforePeriod, found + Self.leapMargin) : beforePeriod
        }
        return nil
    }

    /// The safety margin when the search skips ahead. No time zone has ever moved its clocks by two days at once.
    private static let leapMargin: Int64 = 2 * 86_400
}
