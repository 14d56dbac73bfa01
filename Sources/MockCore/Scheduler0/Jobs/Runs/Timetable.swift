import CivilTime
import Cron

/// Computes a job's run times from its spec, start date, end date and time zone.
///
/// Documented: product decisions, Time (first run, end date inclusive, one-time jobs).
struct Timetable {
    /// A one-time job has no spec.
    let spec: CronSpec?
    let zone: Zone
    var start: Instant?
    var end: Instant?

    /// The first run at or after `now`, or nil if there is none. Without a start date, `@every` counts from `created`.
    func first(from now: Instant, created: Instant, lastRun: Instant?) -> Instant? {
        guard let spec else { return once(from: now, lastRun: lastRun) }
        var earliest = max(start ?? now, now)
        // A job that is changed at the exact time of a run must not repeat that run.
        if let lastRun { earliest = max(earliest, lastRun + Self.tick) }
        guard let interval = spec.interval else { return within(spec.next(atOrAfter: earliest, in: zone)) }
        if let start, earliest == start { return within(start) }
        // An `@every` spec has no fixed times. It counts from the start date, or from the job's creation if there is
        // none.
        let origin = Instant(seconds: (start ?? created).secondsRoundedDown)
        let steps = ((earliest - origin).milliseconds + interval.milliseconds - 1) / interval.milliseconds
        return within(spec.next(after: origin + interval * (max(1, steps) - 1), in: zone))
    }

    /// The real server first runs a recurring job at its start date, or at its creation if it has none.
    /// Read in source: server-behaviour 6.2.
    func firstOnRealServer(from now: Instant, created: Instant) -> Instant? {
        spec == nil ? nil : within(max(start ?? created, now))
    }

    /// A one-time job runs at once if its start date has passed, but never twice for one start date.
    private func once(from now: Instant, lastRun: Instant?) -> Instant? {
        guard let start else { return nil }
        if let lastRun, lastRun >= start { return nil }
        return within(max(start, now))
    }

    /// The first run that is later than both `run` and `now`, so missed runs are skipped.
    func following(_ run: Instant, now: Instant) -> Instant? {
        first(from: max(run, now) + Self.tick, created: run, lastRun: run)
    }

    /// Like `following(_:now:)`, with the real server's ways of ignoring the dates. Observed: observed 7 (J2, J9).
    func following(_ run: Instant, now: Instant, _ rules: RunRules) -> Instant? {
        var timetable = self
        if rules.ignoresChangedStart { timetable.start = nil }
        if rules.runsAfterEnd, let end, max(run, now) < end { timetable.end = nil }
        return timetable.following(run, now: now)
    }

    /// The run after the end, for a job that runs at `run` and then by its spec. It is nil if the end is on a run.
    func runAfterEnd(from run: Instant) -> Instant? {
        guard spec != nil, let end else { return nil }
        let next = Timetable(spec: spec, zone: zone).first(from: end, created: run, lastRun: run)
        return next == end ? nil : next
    }

    /// The smallest step of a clock.
    private static let tick = Span(milliseconds: 1)

    /// Whether no day of any year matches, as for 30 February.
    var isImpossible: Bool { spec?.isImpossible ?? false }

    private func within(_ instant: Instant?) -> Instant? {
        guard let instant else { return nil }
        if let end, instant > end { return nil }
        return instant
    }
}

/// Caches parsed specs and time zones, because a world's jobs use few distinct ones.
final class TimetableCache {
    private let quirks: Set<Quirk>
    private var specs: [String: CronSpec] = [:]
    private var portable: Set<String> = []
    private var zones: [String: Zone] = [:]
    private static let maxEntries = 10_000

    init(quirks: Set<Quirk>) { self.quirks = quirks }

    /// The timetable of a stored job. An invalid spec counts as none, and an unknown time zone as UTC.
    func timetable(spec: String, timezone: String, start: Instant?, end: Instant?) -> Timetable {
        Timetable(spec: spec.isEmpty ? nil : self.spec(spec), zone: zone(timezone), start: start, end: end)
    }

    /// Returns nil if the spec is invalid.
    func spec(_ text: String) -> CronSpec? {
        if let known = specs[text] { return known }
        guard let spec = try? quirks.storedCronSpec(text) else { return nil }
        if specs.count >= Self.maxEntries { specs.removeAll() }
        specs[text] = spec
        return spec
    }

    /// Whether the text is a spec that no quirk would reject or read differently.
    func isPortable(_ text: String) -> Bool {
        if portable.contains(text) { return true }
        guard let documented = try? CronSpec(parsing: text), (try? Profile.server.quirks.cronSpec(text)) != nil,
            documented == (try? Set([Quirk.cronSecondsFirst]).cronSpec(text))
        else { return false }
        if portable.count >= Self.maxEntries { portable.removeAll() }
        portable.insert(text)
        return true
    }

    private func zone(_ name: String) -> Zone {
        if let known = zones[name] { return known }
        let zone = Zone(identifier: name) ?? .utc
        zones[name] = zone
        return zone
    }
}
