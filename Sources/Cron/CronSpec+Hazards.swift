package import CivilTime

/// Finds the points in a job's lifetime at which the real server's cron library departs from the documented rules.
extension CronSpec {
    /// The first run in `range` that happens only because the clocks went back and repeated its local time.
    package func firstRepeatedRun(during range: ClosedRange<Instant>, in zone: Zone) -> Instant? {
        guard case .fields(let fields) = rule, !fields.allowsEveryHour else { return nil }
        // The range may begin inside a repeated hour.
        for (_, period) in zone.clockChanges(during: (range.lowerBound - .days(1))...range.upperBound) {
            let clock = max(period.start, range.lowerBound.secondsRoundedUp) + period.offsetSeconds
            guard let match = fields.firstMatch(atOrAfter: clock), match < period.firstNewClock else { continue }
            let run = Instant(seconds: match - period.offsetSeconds)
            return range.contains(run) ? run : nil
        }
        return nil
    }

    /// The first clock change in `range` that is at midnight, not on the hour, or not by exactly one hour.
    ///
    /// The library can lose or add runs there: observed 1 (M8). `@every` is not affected.
    package func firstUnusualClockChange(during range: ClosedRange<Instant>, in zone: Zone) -> Instant? {
        guard interval == nil else { return nil }
        for (oldOffset, period) in zone.clockChanges(during: range) {
            let (from, to) = (period.start + oldOffset, period.start + period.offsetSeconds)
            let isAtMidnight = from.isMultiple(of: 86_400) || to.isMultiple(of: 86_400)
            if isAtMidnight || abs(to - from) != 3600 || !from.isMultiple(of: 3600) {
                return Instant(seconds: period.start)
            }
        }
        return nil
    }

    /// The first run that the library fails to find when it searches from a run in `range`, because it is too far away.
    package func firstUnreachableRun(during range: ClosedRange<Instant>, in zone: Zone) -> Instant? {
        // A spec that allows every day of the month, or either kind of day, matches in every year.
        guard case .fields(let fields) = rule, !fields.matchesEitherDay, fields.daysOfMonth.nonzeroBitCount < 31
        else { return nil }
        var clock = zone.civil(at: range.lowerBound).clockSeconds
        var year = CronDay(clock: clock).year
        while let match = fields.firstMatch(atOrAfter: clock) {
            let run = Instant(seconds: match - zone.period(at: match).offsetSeconds)
            if CronDay(clock: match).year > year + Self.searchedYears { return run }
            guard run <= range.upperBound else { break }
            year = CronDay(clock: match).year
            clock = CronDay.firstOfMonth(1, year: year + 1).clock
        }
        return nil
    }
}

extension Zone {
    /// The periods that begin in `range` with a change of offset, each with the offset before it.
    fileprivate func clockChanges(during range: ClosedRange<Instant>) -> [(Int64, ZonePeriod)] {
        guard self != .utc else { return [] }
        var changes: [(Int64, ZonePeriod)] = []
        var current = period(at: range.lowerBound.secondsRoundedDown)
        while current.end <= range.upperBound.secondsRoundedDown {
            let next = period(at: current.end)
            if next.offsetSeconds != current.offsetSeconds { changes.append((current.offsetSeconds, next)) }
            current = next
        }
        return changes
    }
}
