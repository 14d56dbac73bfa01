import CivilTime
import Cron

/// Reports where the real server's cron library would run a job differently. Measured: observed 1 (M2, M4, M8).
struct ScheduleWarnings {
    let api: Scheduler0

    /// Warnings look twelve years ahead, so that a calendar date has time to fall on every weekday.
    private static let horizon = Span.days(12 * 366)

    func report(_ timetable: Timetable, now: Instant) {
        let start = max(timetable.start ?? now, now)
        let end = min(timetable.end ?? start + Self.horizon, start + Self.horizon)
        guard let spec = timetable.spec, start <= end else { return }
        let zone = timetable.zone
        func local(_ instant: Instant) -> String { instant.rfc3339(offsetSeconds: zone.offsetSeconds(at: instant)) }
        let busy = "the real server keeps a CPU core busy searching for the next run"
        if spec.isImpossible { return api.warn(.endlessCronSearch, "spec `\(spec)` never matches: \(busy)") }
        if let run = spec.firstUnreachableRun(during: start...end, in: zone) {
            let gap = "spec `\(spec)` has no match for over five years before \(local(run))"
            api.warn(.endlessCronSearch, "\(gap): \(busy)")
            if run <= timetable.end ?? run {
                _ = api.isOnElseReport(.cronSearchFiveYears, "\(gap): the real server never finds that run")
            }
        }
        if let run = spec.firstRepeatedRun(during: start...end, in: zone) {
            let message = "the real server also runs `\(spec)` at \(local(run)), after the clocks go back in \(zone)"
            _ = api.isOnElseReport(.repeatedHourRunsTwice, message)
        }
        if let change = spec.firstUnusualClockChange(during: start...end, in: zone) {
            api.warn(
                .unusualClockChanges,
                "the real server may lose or add runs when the clocks change in \(zone), next at \(local(change))")
        }
    }

}
