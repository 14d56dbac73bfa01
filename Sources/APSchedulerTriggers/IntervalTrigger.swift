internal import CivilTime

/// Every so often, in elapsed time, whatever clocks do meanwhile.
package struct IntervalTrigger: Hashable, Sendable {
    /// Microseconds, not 0; less than 0 goes back in time.
    package let interval: Int64
    /// The first run.
    package let start: ZonedTime
    package let bounds: TriggerBounds

    package init(interval: Int64, start: ZonedTime, bounds: TriggerBounds) {
        self.interval = interval
        self.start = start
        self.bounds = bounds
    }

    /// The start of an interval that is given none: one interval after `now`, microseconds since the epoch; nil when that
    /// is beyond the year 9999.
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

    /// Saturates, which puts the result outside the years 1 to 9999.
    private func adding(_ count: Int64, to time: Int64) -> Int64 {
        let length = Int128(interval) * Int128(count)
        return Int64(clamping: Int128(time) + length)
    }

    /// How many intervals it takes to come to `end` or beyond.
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
