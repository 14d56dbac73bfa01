package import CivilTime
import Scheduler0MockUserInput
import WireJSON

/// Tells the server what to do after one step of an advance.
package enum AdvanceStep: Sendable {
    /// More events are due, so the server must step again.
    case more
    /// Webhooks are pending. The server must send them, pass their outcomes to `settle`, and then step again.
    case deliveries
    /// Runs are waiting for their workers. The server must step again when those have reported or timed out.
    case workers
    /// A database operation has failed. The server must step again after this pause, which is in real time.
    case pause(Span)
    /// The advance has reached its target or has failed, and this is the response to its request.
    case finished(HTTPResponse)
}

/// Implements `POST /__admin/clock/advance`.
extension World {
    package var isAdvancing: Bool { engine.advance != nil }

    /// Starts an advance. If it throws, the clock has not moved and no job has run.
    func beginAdvance(_ body: ControlValues, isUndoable: Bool, countsByJob: Bool, thenRate: Int64? = nil) throws {
        guard engine.clock.isFrozen else {
            throw ControlError(
                status: 409, error: "the clock is not frozen",
                hint: "freeze it first: PUT /__admin/clock {\"mode\":\"frozen\"}")
        }
        let target = try target(body)
        try checkExtent(until: target)
        advancedJobs = countsByJob ? try AdvancedJobs(of: self, until: target) : nil
        engine.tally = countsByJob ? RunTally() : nil
        if isUndoable { try undoably {} }
        var advance = Advance(from: engine.clock.latest, target: target)
        advance.waitsForWorkers = body.flag("waitForWorkers")
        advance.runsOn = thenRate.map { ($0, engine.clock.wall) }
        shared.hasDateOfRealClock = false
        engine.begin(advance)
        if target > advance.from { engine.sinceLoad.hasAdvanced = true }
    }

    /// Lists the runs that an advance would cause with the current jobs. It neither moves the clock nor runs a job.
    func forecast(_ body: ControlValues) throws -> HTTPResponse {
        let target = try target(body)
        try checkExtent(until: target)
        var jobs = try engine.upcoming(until: target)
        // An advance counts the runs that it begins.
        for index in jobs.indices where jobs[index].hasBegun { jobs[index].instants.removeFirst() }
        jobs.removeAll(where: \.instants.isEmpty)
        return ControlResponse.json([
            "from": .string(engine.clock.latest.rfc3339()), "to": .string(target.rfc3339()),
            "fired": .int(Int64(jobs.reduce(0) { $0 + $1.instants.count })),
            "jobs": .array(
                jobs.map { job in
                    [
                        "jobId": job.job, "fired": .int(Int64(job.instants.count)),
                        "first": .string(job.instants[0].rfc3339()),
                        "last": .string(job.instants[job.instants.count - 1].rfc3339()),
                    ]
                }),
        ])
    }

    /// Reads the advance's target time from a body such as `{"by": "PT1H"}`, `{"to": "…"}` or `{"next": 3}`.
    private func target(_ body: ControlValues) throws -> Instant {
        let now = engine.clock.latest
        let target: Instant
        let by = body.text("by").flatMap(CalendarSpan.init)
        switch (by != nil || body.has("months"), body.instant("to"), body.number("next")) {
        case (true, nil, nil):
            target = now.adding(months: Int(body.number("months") ?? 0) + (by?.months ?? 0)) + (by?.rest ?? .zero)
        case (false, let instant?, nil): target = instant
        case (false, nil, let count?): return try instant(ofRun: Int(count))
        case (false, nil, nil):
            throw ControlError.body(
                "an advance needs `by` (a duration such as PT1H), `to` (a date such as 2026-01-01T00:00:00Z) or `next` "
                    + "(a number of runs)")
        default:
            throw ControlError.body(
                "an advance takes only one of `by`, `to` and `next`",
                hint: "leave the others out")
        }
        guard target >= now else {
            throw ControlError(
                status: 400, error: "the clock is at \(now), later than \(target): an advance only goes forward",
                hint: "set it back with PUT /__admin/clock {\"mode\":\"frozen\",\"now\":\"…\"}")
        }
        guard target <= WorldClock.end else {
            throw ControlError.body(
                "the clock would move beyond the year 9999", hint: "it ends at 9999-12-31T23:59:59Z")
        }
        return target
    }

    /// Returns the time of the `count`-th run from now, over all jobs. Simultaneous runs count as one.
    private func instant(ofRun count: Int) throws -> Instant {
        // A forecast reads every job that is due within it, so it is extended only while it has too few runs.
        let limits = [Span.minutes(1), .hours(1), .days(2), .days(400)].map { engine.clock.latest + $0 }
        var instants: Set<Instant> = []
        for limit in limits.filter({ $0 < WorldClock.end }) + [WorldClock.end] where instants.count < count {
            instants = Set(try engine.upcoming(until: limit, each: count).flatMap(\.instants))
        }
        guard let last = instants.sorted().prefix(count).last else {
            throw ControlError(
                status: 409, error: "no job has a next run",
                hint:
                    "create a job, or advance `by` a duration; GET /__admin/jobs/{id}/schedule explains why a job has none"
            )
        }
        return last
    }

    /// Throws if the advance would run more events than `--max-events` allows. This is checked before the clock moves.
    private func checkExtent(until target: Instant) throws(ControlError) {
        let count: Int
        do { count = try engine.countRuns(until: target, enough: options.maxEvents) } catch {
            throw ControlError.ours(error)
        }
        guard count > options.maxEvents else { return }
        throw ControlError(
            status: 422, error: "this advance would run more than \(options.maxEvents) events (\(count) counted)",
            hint: "advance in smaller steps, or start the server with a larger --max-events")
    }

    /// An advance gives up after this many consecutive database errors, whose pauses add up to about six seconds.
    private static let maxFailures = 8

    /// Runs up to `atMost` events of the current advance.
    package func stepAdvance(atMost: Int = 20_000) -> AdvanceStep {
        guard let advance = engine.advance else { return .finished(ControlResponse.done) }
        if engine.deliveries.isEndless {
            defer { leave(advance) }
            return .finished(endlessChainError.response)
        }
        let step: Engine.Step
        do {
            step = try engine.step(advance, atMost: atMost)
            engine.advance?.failures = 0
        } catch {
            let failures = advance.failures + 1
            engine.advance?.failures = failures
            if failures < Self.maxFailures { return .pause(Span(milliseconds: 25 << Int64(failures))) }
            defer { leave(advance) }
            engine.failures.append("\(error)")
            return .finished(
                ControlError(
                    status: 503, error: "the advance stopped at \(engine.clock.latest): database error (\(error))",
                    hint: "free disk space or unlock the database file, then advance again to continue"
                ).response)
        }
        switch step {
        case .more: return .more
        case .deliveries: return .deliveries
        case .workers: return .workers
        case .finished: return .finished(conclude(advance, isCutShort: engine.clock.latest != advance.target))
        }
    }

    private var endlessChainError: ControlError {
        let cause =
            shared.hasDateOfRealClock
            ? "the clocks differ: a handler schedules by the real clock, for a time that has passed in the world; call "
                + "follow_clock() in your application, or set sync_time or syncTime in a test"
            : "a job without a startDate runs at once (first-run-at-once), so a handler that creates one calls itself "
                + "for ever; give that job a startDate"
        return ControlError(
            status: 422,
            error: "the advance stopped at \(engine.clock.latest): webhooks keep causing others at that instant",
            hint: "\(cause). The webhooks go on until you correct or stop the handler")
    }

    /// Ends the current advance at the time that it has reached. Webhooks in flight are still settled when they
    /// complete.
    package func endAdvance() -> HTTPResponse {
        guard let advance = engine.advance else { return ControlResponse.done }
        if awaitedRunCount > 0 { stopWaitingForWorkers() }
        do { try engine.store.access { db in try engine.saveClock(db) } } catch { engine.failures.append("\(error)") }
        return conclude(advance, isCutShort: true)
    }

    private func conclude(_ advance: Advance, isCutShort: Bool) -> HTTPResponse {
        defer { leave(advance) }
        let progress = engine.progress
        var result: JSONObject = [
            "from": .string(advance.from.rfc3339()), "to": .string(engine.clock.latest.rfc3339()),
            "fired": .int(Int64(progress.fired)), "succeeded": .int(Int64(progress.succeeded)),
            "failed": .int(Int64(progress.failed)), "stopped": .array(stoppedJobs()),
        ]
        if isCutShort { result["cutShort"] = true }
        return ControlResponse.json(.object(result))
    }

    /// Every advance ends here.
    private func leave(_ advance: Advance) {
        guard engine.advance.take()?.isSuperseded == false, let (rate, since) = advance.runsOn else { return }
        let mode = WorldClock.Mode.ticking(from: engine.clock.latest, since: since, rate: rate)
        do { try engine.store.access { try engine.setClock(mode, $0) } } catch { engine.failures.append("\(error)") }
    }

    private func stoppedJobs() -> [JSON] {
        do { return try engine.stoppedJobs().map { ["jobId": $0.job, "reason": .string($0.reason)] } } catch {
            engine.failures.append("\(error)")
            return []
        }
    }
}
