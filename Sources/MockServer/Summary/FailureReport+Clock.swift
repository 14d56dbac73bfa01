import CivilTime
import MockCore
import WireJSON

/// The report's lines about the world's clock, and about an application whose clock differs from it.
extension FailureReport {
    static let usualClockAdvice = "Give the application the world's time: GET /__admin/clock."

    var clock: [String] {
        let state = "clock: \(facts.clockMode), \(facts.now.rfc3339())"
        let held = facts.heldWebhooks.prefix(Self.shortList).map {
            "  the webhook of \($0.subject) is due, and comes before the next request or advance"
        }
        let next = facts.nextRun.map { "next run \($0.rfc3339())" } ?? "no upcoming run"
        return ["\(state); \(next)"] + held + facts.jobs.map { "  \($0)" }
    }

    /// Whether the application's clock may differ from the world's. Only some test runners can tell.
    private var mayHaveOtherClock: Bool { applicationTime.map { $0.distance(from: facts.now) > .minutes(1) } ?? true }

    /// Says so if the test could not reach its job, or a request has a date from the application's own clock.
    var otherClock: [String] {
        guard mayHaveOtherClock else { return [] }
        let time = applicationTime ?? facts.wall
        let clock = applicationTime == nil ? "the wall clock" : "its own clock"
        let date = requests.lazy.compactMap { $0.row.date(near: time) }.first
        let sign =
            date.map { "the application sent \($0), which is near \(clock)" } ?? facts.unreachableJob?.description
        return sign.map { ["the clocks differ: \($0)", "  \(clockAdvice)"] } ?? []
    }
}

extension RequestRow {
    /// A date in the request that was probably computed from the wall clock and not from the world's.
    fileprivate func date(near wall: Instant) -> Instant? {
        guard wall.distance(from: notes.at) > .days(1) else { return nil }
        let dates = call.jobDates + call.query.compactMap { Instant(text: $0.value, in: .utc) }
        return dates.first {
            $0 > wall - .days(1) && $0.distance(from: wall) < min(.days(32), $0.distance(from: notes.at))
        }
    }
}

extension Instant {
    fileprivate func distance(from other: Instant) -> Span { max(self - other, other - self) }
}
