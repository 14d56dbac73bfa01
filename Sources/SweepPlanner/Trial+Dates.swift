import CivilTime

/// Tells a calendar bug from a test that holds only on its own dates, by runs on neutral dates.
extension Trial {
    func dateControl(_ failed: TestRun, _ event: CalendarEvent, _ start: Instant) throws(MissingRun) -> Facts.Control {
        let dates = neutralDates(of: event, around: start)
        // An assertion that fails on other dates does not explain an exception in the application.
        if failed.failure?.kind == .application {
            for date in dates where try run(on: date).failure?.kind == .application { return .fails }
            return .passes
        }
        let before = try run(on: dates[0])
        if before.hasFailed { return .fails }
        if failed.trace.differsOnlyInPeriod(from: before.trace, at: event) { return .differsOnlyInPeriod }
        guard dates.count > 1, case let after = try run(on: dates[1]), after.hasFailed else { return .passes }
        // A fixed UTC offset in the application is wrong for the whole season. The jobs then run at the same UTC times
        // on both sides of the change, and the test passes again when the season returns.
        guard event.zone != nil, before.trace.hasSameTimes(as: after.trace) else { return .fails }
        return try run(on: dates[0] + Span.days(7 * 52)).hasFailed ? .fails : .passes
    }

    func losesRunOnNeutralDate(near variant: Variant) throws(MissingRun) -> Bool {
        guard case .start(let event, let start) = variant else { return false }
        for date in neutralDates(of: event, around: start) where try !run(on: date).trace.lostRuns.isEmpty {
            return true
        }
        return false
    }

    /// The start from which this trial has shown that the test names its dates.
    func firstFailingDate(of variant: Variant, _ verdict: Verdict, among runs: [TestRun]) -> Int64? {
        guard case .start(let event, let start) = variant, verdict.outcome == .tiedToDates else { return nil }
        if runs.contains(where: { $0.trace.rejectedClockMoves > passing.rejectedClockMoves }) {
            return start.milliseconds
        }
        // After the end of January a test may fail only because February is short.
        let neutral = runs.filter(\.isOnNeutralDate).prefix(event == .monthEnd ? 1 : 2)
        return neutral.first(where: \.hasFailed)?.trace.start
    }

    /// Whether an earlier trial has shown that the test fails on this date whatever the application does.
    func isKnownToFail(on start: Instant, _ event: CalendarEvent) -> Bool {
        guard earlier.compactMap(\.failsFrom).contains(where: { $0 <= start.milliseconds }) else { return false }
        // A run in summer still shows whether the hour of a UTC spec depends on the season.
        let hasUTCSpec = passing.jobs.contains { $0.timezone == "UTC" && !$0.spec.isEmpty }
        return !(event == .europeAutumn && hasUTCSpec && !passing.applicationCalls.isEmpty)
    }

    private func run(on date: Instant) throws(MissingRun) -> TestRun { try run(.start(.neutral, date)) }

    private func neutralDates(of event: CalendarEvent, around start: Instant) -> [Instant] {
        let began = Instant(milliseconds: passing.start)
        let length = Instant(milliseconds: passing.stops.max() ?? passing.start) - began
        let zones = Set(passing.jobs.map(\.timezone)).compactMap { Zone(identifier: $0) }
        // On its own start a test passes, whether or not it names its dates.
        return event.neutralDates(around: start, length: length, zones: zones).map {
            $0 == began ? $0 - Span.days(7) : $0
        }
    }
}
