import CivilTime

/// When a job of APScheduler 3 runs.
package enum Trigger: Hashable, Sendable {
    /// Fires once, even if the date is in the past.
    case date(ZonedTime)
    case interval(IntervalTrigger)
    case cron(CronTrigger)

    /// Returns the first run of a job that is scheduled at `now` (microseconds since the epoch), or nil if it has none.
    ///
    /// `chance` is a random number from 0 to 1, by which the trigger's jitter is multiplied.
    package func first(from now: Int64, chance: Double) -> ZonedTime? {
        switch self {
        case .date(let date): date
        case .interval(let interval): interval.first(from: now, chance: chance)
        case .cron(let cron): cron.first(from: now, chance: chance)
        }
    }

    /// Returns the run that follows `previous`, or nil if there is none. Runs before `limit` (microseconds since the
    /// epoch) are skipped.
    ///
    /// With a negative jitter or interval, the result can be earlier than `previous`. The caller must handle that.
    package func next(after previous: ZonedTime, notBefore limit: Int64 = .min, chance: Double) -> ZonedTime? {
        switch self {
        case .date: nil
        case .interval(let interval): interval.next(after: previous, notBefore: limit, chance: chance)
        case .cron(let cron): cron.next(after: previous, notBefore: limit, chance: chance)
        }
    }
}

/// What the interval and cron triggers have in common.
package struct TriggerBounds: Hashable, Sendable {
    /// The time zone in which run times are expressed and cron fields are interpreted.
    package var clock: ZonedTime.Clock
    package var start: ZonedTime?
    /// The last moment for a run.
    package var end: ZonedTime?
    /// The maximum random delay of a run, in seconds.
    package var jitter: Double?

    package init(
        clock: ZonedTime.Clock = .zone(.utc), start: ZonedTime? = nil, end: ZonedTime? = nil, jitter: Double? = nil
    ) {
        self.clock = clock
        self.start = start
        self.end = end
        self.jitter = jitter
    }

    /// Returns the delay from jitter in microseconds, rounded half to even.
    func delay(chance: Double) -> Int64 {
        let microseconds = ((jitter ?? 0) * chance * 1_000_000).rounded(.toNearestOrEven)
        // Clamp to a range that covers all valid years and cannot overflow `Int64`.
        return Int64(min(max(microseconds, -1e18), 1e18))
    }
}
