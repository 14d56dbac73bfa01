import CivilTime
import MockCore
import WireJSON

/// The lines about the world's clock, and about an application that follows another one.
extension FailureReport {
    var clock: [String] {
        let state = "clock: \(facts.clockMode), \(facts.now.rfc3339())"
        if let next = facts.nextRun { return ["\(state); next run \(next.rfc3339())"] }
        return ["\(state); no upcoming run"]
            + facts.idleJobs.map { job in
                "  job \(job.id.shown), \(job.spec.isEmpty ? "one-time" : "`\(job.spec)`"): \(job.reason)"
            }
    }

    var otherClock: [String] {
        let evidence: String
        if let applicationTime {
            guard applicationTime.distance(from: facts.now) > .minutes(1) else { return [] }
            evidence = "the application's shows \(applicationTime)"
        } else if let date = requests.lazy.compactMap({ $0.row.date(near: facts.wall) }).first {
            evidence = "the application sent \(date), which is near the wall clock"
        } else {
            return []
        }
        let advice = clockAdvice ?? "Give the application the world's time: GET /__admin/clock."
        return ["the clocks differ: \(evidence)", "  \(advice)"]
    }
}

extension RequestRow {
    /// A date in the request that was probably computed from the wall clock and not from the world's.
    fileprivate func date(near wall: Instant) -> Instant? {
        guard wall.distance(from: notes.at) > .days(1) else { return nil }
        let body = (try? JSON.parse(call.body)) ?? .null
        let fields: [String] = (body.arrayValue ?? [body]).flatMap { object in
            ["startDate", "endDate", "run_date", "start_date", "end_date"].map { object.shown($0) }
        }
        return (fields + call.query.map(\.value)).compactMap { Instant(text: $0, in: .utc) }.first { date in
            date.distance(from: wall) < min(.days(32), date.distance(from: notes.at))
        }
    }
}

extension Instant {
    fileprivate func distance(from other: Instant) -> Span { max(self - other, other - self) }
}
