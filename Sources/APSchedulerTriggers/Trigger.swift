import CivilTime

/// When a job of APScheduler 3 runs.
package enum Trigger: Hashable, Sendable {
    /// Once, also when that is past.
    case date(ZonedTime)
    case interval(IntervalTrigger)
    case cron(CronTrigger)

    /// The first run of a job that is planned at `now`, microseconds since the epoch; nil when there is none.
    ///
    /// `chance`, from 0 to 1, says where in the range of the trigger's jitter the run falls.
    package func first(from now: Int64, chance: Double) -> ZonedTime? {
        switch self {
        case .date(let date): date
        case .interval(let interval): interval.first(from: now, chance: chance)
        case .cron(let cron): cron.first(from: now, chance: chance)
        }
    }

    /// The run after that at `previous`; nil when it was the last. What lies before `limit`, microseconds since the epoch,
    /// is passed over.
    ///
    /// Not always later: a negative jitter or interval goes back in time, and the caller has to see to that.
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
    /// Where runs are shown, and read if they are cron's.
    package var clock: ZonedTime.Clock
    package var start: ZonedTime?
    /// The last moment for a run.
    package var end: ZonedTime?
    /// Seconds by which a run may come later.
    package var jitter: Double?

    package init(
        clock: ZonedTime.Clock = .zone(.utc), start: ZonedTime? = nil, end: ZonedTime? = nil, jitter: Double? = nil
    ) {
        self.clock = clock
        self.start = start
        self.end = end
        self.jitter = jitter
    }

    /// Microseconds; half of one is rounded to the even side.
    func delay(chance: Double) -> Int64 {
        let microseconds = ((jitter ?? 0) * chance * 1_000_000).rounded(.toNearestOrEven)
        // As far as the calendar goes.
        return Int64(min(max(microseconds, -1e18), 1e18))
    }
}
