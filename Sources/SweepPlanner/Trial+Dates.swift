import CivilTime

/// Reruns a test on neutral dates, to tell a calendar bug from a test that passes only on its own fixed dates.
extension Trial {
    func dateControl(_ failed: TestRun, _ event: CalendarEvent, _ start: Instant) throws(MissingRun) -> Facts.Control {
        let dates = neutralDates(of: event, around: start)
        // An assertion that fails on other dates does not explain an exception in the application.
        if failed.failure?.kind == .application {
            for date in dates where try run(on: date).failure?.kind == .application { return .fails }
            return .passes
        }
        if isKnownToFail(on: start) { return .fails }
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

    /// If this trial has shown that the test has fixed dates, returns a date such that any later start will fail too.
    func firstFailingDate(of variant: Variant, _ verdict: Verdict, among runs: [TestRun]) -> Int64? {
        guard case .start(_, let start) = variant, verdict.outcome == .tiedToDates else { return nil }
        if runs.contains(where: { $0.trace.rejectedClockMoves > passing.rejectedClockMoves }) {
            return start.milliseconds
        }
        guard let neutral = runs.first(where: \.isOnNeutralDate), neutral.hasFailed else { return nil }
        // In another season, a fixed UTC offset in the application fails the test too.
        let date = Instant(milliseconds: neutral.trace.start)
        let isSameSeason = CalendarEvent.allCases.compactMap(\.zone).allSatisfy { zone in
            [.zero, length].allSatisfy { zone.offsetSeconds(at: date + $0) == zone.offsetSeconds(at: began + $0) }
        }
        return isSameSeason ? date.milliseconds : nil
    }

    /// Whether a run on this date can show anything about the application.
    func isWorthRunning(on start: Instant, _ event: CalendarEvent) -> Bool {
        guard isKnownToFail(on: start) else { return true }
        switch event {
        // The application may raise before the test gets to its assertion.
        case .leapDay: return !passing.applicationCalls.isEmpty || passing.webhooks > 0
        // A run in summer shows whether the hour of a UTC spec depends on the season.
        case .europeAutumn:
            return !passing.applicationCalls.isEmpty
                && passing.jobs.contains { $0.timezone == "UTC" && !$0.spec.isEmpty }
        default: return false
        }
    }

    /// Whether earlier variants have shown that the test's hard-coded dates make it fail from this start. A failure
    /// does not count if the test passed on a later date, since the test may only need to start on a working day.
    private func isKnownToFail(on start: Instant) -> Bool {
        let passes = earlier.filter { $0.outcome == .passed }.compactMap { result -> Int64? in
            guard case .start(_, let date)? = try? Variant(id: result.variant, catalogue) else { return nil }
            return date.milliseconds
        }
        return earlier.compactMap(\.failsFrom).contains { failsFrom in
            failsFrom <= start.milliseconds && passes.allSatisfy { $0 < failsFrom }
        }
    }

    private var began: Instant { Instant(milliseconds: passing.start) }
    private var length: Span { Instant(milliseconds: passing.stops.max() ?? passing.start) - began }

    private func run(on date: Instant) throws(MissingRun) -> TestRun { try run(.start(.neutral, date)) }

    private func neutralDates(of event: CalendarEvent, around start: Instant) -> [Instant] {
        let zones = Set(passing.jobs.map(\.timezone)).compactMap { Zone(identifier: $0) }
        // The test's usual start proves nothing, because even a test with fixed dates passes there.
        return event.neutralDates(around: start, length: length, zones: zones).map {
            $0 == began ? $0 - Span.days(7) : $0
        }
    }
}
