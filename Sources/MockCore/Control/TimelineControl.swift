import CivilTime
import WireJSON

/// Handles `/timeline`, which returns past and planned runs as marks on a time axis.
package enum TimelineControl {
    /// A mark stands for a series of runs with the same state, each at most one step after the previous one.
    private struct Mark {
        let state: String
        let from: Instant
        var until: Instant
        /// The number of runs, or nil if there were too many to count.
        var runs: Int?

        var json: JSON {
            [
                "state": .string(state), "at": .string(from.rfc3339()), "until": .string(until.rfc3339()),
                "runs": runs.map { .int(Int64($0)) } ?? .null,
            ]
        }
    }

    package static func getTimeline(_ request: ControlRequest) throws -> HTTPResponse {
        let now = request.engine.clock.latest
        let parameters = request.parameters
        let from = parameters.instant("from") ?? now - .days(1)
        let to = parameters.instant("to") ?? now + .days(1)
        guard from < to else {
            throw ControlError(status: 400, error: "`from` must be before `to`", hint: "`to` is \(to)")
        }
        let step = Span(milliseconds: parameters.number("step") ?? 60_000)
        let wanted = parameters.text("jobs").map { Set($0.split(separator: ",").map(String.init)) }
        let apis = request.world.apis
        let isLanesOnly = parameters.flag("lanesOnly")
        let history = try request.access { db in
            try apis.flatMap {
                try $0.history(
                    from: from, to: to, evenDeleted: parameters.flag("deleted"), needed: isLanesOnly ? wanted : nil, db)
            }
        }
        let zones = isLanesOnly ? [] : try request.access { db in Set(try apis.flatMap { try $0.timeZones(db) }) }
        func isShown(_ job: JSON) -> Bool { wanted?.contains(job.stringValue ?? job.text) ?? true }
        var planned = try request.engine.stretches(in: from...to, gap: step, of: isShown)
        if wanted != nil, !isLanesOnly {
            // Jobs that are not shown matter only for `idle`. They are forecast separately, so that they do not use up
            // the limits of the jobs that are shown.
            let others = try request.engine.stretches(in: from...to, gap: step) { !isShown($0) }
            planned.merge(others) { shown, _ in shown }
        }
        let horizon = planned.values.compactMap(\.truncatedAt).min()
        var lanes: [JSON] = []
        var known: [Mark] = []
        for (job, runs) in history {
            let stretches: [Stretch] = planned[job]?.stretches ?? []
            let coming = stretches.map { Mark(state: "planned", from: $0.from, until: $0.until, runs: $0.runs) }
            let all = marks(runs, step) + coming
            known += all.filter { $0.from <= horizon ?? to }
            guard isShown(job) else { continue }
            var lane: JSONObject = ["jobId": job, "marks": .array(all.map(\.json))]
            if let cut = planned[job]?.truncatedAt { lane["truncatedAt"] = .string(cut.rfc3339()) }
            lanes.append(.object(lane))
        }
        let changes = zones.sorted().map { shifts(of: $0, from: from, to: to) }
        let isTruncated = horizon != nil || changes.contains { $0.count > maximumShifts }
        return ControlResponse.json([
            "from": .string(from.rfc3339()), "to": .string(to.rfc3339()),
            "truncated": .bool(isTruncated), "lanes": .array(lanes),
            "idle": .array(isLanesOnly ? [] : idle(known, step)),
            "shifts": .array(changes.flatMap { $0.prefix(maximumShifts) }),
        ])
    }

    private static let maximumShifts = 100
    private static let outcomes = ["failed", "success", "retried"]

    private static func marks(_ runs: ArraySlice<PastRun>, _ step: Span) -> [Mark] {
        var marks: [Mark] = []
        // For each outcome, this holds the index of its latest mark, or -1 if it has none yet.
        var last = [-1, -1, -1]
        for run in runs {
            let outcome = if !run.succeeded { 0 } else if run.attempts > 1 { 2 } else { 1 }
            let index = last[outcome]
            if index >= 0, run.at - marks[index].until <= step {
                marks[index].until = run.at
                marks[index].runs = marks[index].runs.map { $0 + 1 }
            } else {
                last[outcome] = marks.count
                marks.append(Mark(state: outcomes[outcome], from: run.at, until: run.at, runs: 1))
            }
        }
        return marks
    }

    /// Returns the intervals in which no job runs. Those of 14 steps or less are too short to show, and are omitted.
    private static func idle(_ marks: [Mark], _ step: Span) -> [JSON] {
        var idle: [JSON] = []
        var end: Instant?
        for mark in marks.sorted(by: { $0.from < $1.from }) {
            if let end, mark.from - end > step * 14 {
                idle.append(["from": .string(end.rfc3339()), "to": .string(mark.from.rfc3339())])
            }
            end = max(end ?? mark.until, mark.until)
        }
        return idle
    }

    /// Returns the times at which a time zone's UTC offset changes, as it does for daylight saving time.
    private static func shifts(of name: String, from: Instant, to: Instant) -> [JSON] {
        guard let zone = Zone(identifier: name) else { return [] }
        var shifts: [JSON] = []
        var period = zone.period(at: from.secondsRoundedDown)
        while period.end < to.secondsRoundedDown, shifts.count <= maximumShifts {
            let next = zone.period(at: period.end)
            let minutes = (next.offsetSeconds - period.offsetSeconds) / 60
            if minutes != 0 {
                shifts.append([
                    "at": .string(Instant(seconds: period.end).rfc3339()), "timezone": .string(name),
                    "minutes": .int(minutes),
                ])
            }
            period = next
        }
        return shifts
    }
}
