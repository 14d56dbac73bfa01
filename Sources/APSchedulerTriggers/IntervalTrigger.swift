internal import CivilTime

/// Fires at a fixed interval of elapsed time, regardless of clock changes.
package struct IntervalTrigger: Hashable, Sendable {
    /// The interval in microseconds. It is never 0, but may be negative.
    package let interval: Int64
    /// The first run.
    package let start: ZonedTime
    package let bounds: TriggerBounds

    package init(interval: Int64, start: ZonedTime, bounds: TriggerBounds) {
        self.interval = interval
        self.start = start
        self.bounds = bounds
    }

    /// Returns the default start, which is one interval after `now` (microseconds since the epoch), or nil if that is
    /// after the year 9999.
    package static func start(after interval: Int64, from now: Int64, clock: ZonedTime.Clock) -> ZonedTime? {
        let (first, isOverflow) = now.addingReportingOverflow(interval)
        return isOverflow ? nil : ZonedTime(sinceEpoch: first, clock: clock)
    }

    func first(from now: Int64, chance: Double) -> ZonedTime? {
        let start = start.microsecondsSinceEpoch
        return run(at: start > now ? start : adding(steps(from: start, to: now), to: start), chance: chance)
    }

    func next(after previous: ZonedTime, notBefore limit: Int64, chance: Double) -> ZonedTime? {
        let previous = previous.microsecondsSinceEpoch
        let count = max(1, steps(from: previous, to: max(previous, limit)))
        return run(at: adding(count, to: previous), chance: chance)
    }

    /// Adds `count` intervals. On overflow it saturates, which gives a time outside the valid years 1 to 9999.
    private func adding(_ count: Int64, to time: Int64) -> Int64 {
        let length = Int128(interval) * Int128(count)
        return Int64(clamping: Int128(time) + length)
    }

    /// Returns the number of intervals from `start` to `end`, rounded up.
    private func steps(from start: Int64, to end: Int64) -> Int64 {
        let (steps, rest) = (end - start).quotientAndRemainder(dividingBy: interval)
        return rest != 0 && (rest > 0) == (interval > 0) ? steps + 1 : steps
    }

    private func run(at microseconds: Int64, chance: Double) -> ZonedTime? {
        let (late, isOverflow) = microseconds.addingReportingOverflow(bounds.delay(chance: chance))
        guard !isOverflow, late <= bounds.end?.microsecondsSinceEpoch ?? .max else { return nil }
        return ZonedTime(sinceEpoch: late, clock: bounds.clock)
    }
}
