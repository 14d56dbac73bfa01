import CivilTime
import MockCore
import WireJSON

/// The report's lines about the world's clock, and about an application whose clock differs from it.
extension FailureReport {
    var clock: [String] {
        let state = "clock: \(facts.clockMode), \(facts.now.rfc3339())"
        if let next = facts.nextRun { return ["\(state); next run \(next.rfc3339())"] }
        return ["\(state); no upcoming run"]
            + facts.idleJobs.map { job in
                "  job \(job.id.plainText), \(job.spec.isEmpty ? "one-time" : "`\(job.spec)`"): \(job.reason)"
            }
    }

    /// Whether the application's clock may differ from the world's. Only some test runners can tell.
    private var mayHaveOtherClock: Bool { applicationTime.map { $0.distance(from: facts.now) > .minutes(1) } ?? true }

    private var adviceOnClock: String { clockAdvice ?? "Give the application the world's time: GET /__admin/clock." }

    /// A warning near the top of the report, if a request has a date from the application's own clock.
    var otherClock: [String] {
        guard mayHaveOtherClock else { return [] }
        let time = applicationTime ?? facts.wall
        guard let date = requests.lazy.compactMap({ $0.row.date(near: time) }).first else { return [] }
        let clock = applicationTime == nil ? "the wall clock" : "its own clock"
        return ["the clocks differ: the application sent \(date), which is near \(clock)", "  \(adviceOnClock)"]
    }

    /// A note for the end of the report, if the clocks differ and a request has a later date that may come from
    /// the application's clock. It comes last because a test may as well have written that date.
    var unusedOtherClock: [String] {
        guard let applicationTime, mayHaveOtherClock, otherClock.isEmpty,
            requests.contains(where: { !$0.row.dates(since: applicationTime).isEmpty })
        else { return [] }
        return ["note: the clocks differ, and the application's shows \(applicationTime). \(adviceOnClock)"]
    }
}

extension RequestRow {
    /// A date in the request that was probably computed from the wall clock and not from the world's.
    fileprivate func date(near wall: Instant) -> Instant? {
        guard wall.distance(from: notes.at) > .days(1) else { return nil }
        return dates(since: wall).first { $0.distance(from: wall) < min(.days(32), $0.distance(from: notes.at)) }
    }

    /// The dates of the request after the day before `present`.
    fileprivate func dates(since present: Instant) -> [Instant] {
        (call.jobDates + call.query.compactMap { Instant(text: $0.value, in: .utc) }).filter { $0 > present - .days(1) }
    }
}

extension Instant {
    fileprivate func distance(from other: Instant) -> Span { max(self - other, other - self) }
}
