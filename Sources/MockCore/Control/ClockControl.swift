import CivilTime
import WireJSON

/// Handles `/clock`. The steps of an advance are in `World+Advance.swift`.
package enum ClockControl {
    package static func getClock(_ request: ControlRequest) throws -> HTTPResponse {
        ControlResponse.json(try overview(request.engine))
    }

    package static func advanceClock(_ request: ControlRequest) throws -> any HandlerReturn {
        if request.body.flag("dryRun") { return try request.world.forecast(request.body) }
        try request.world.beginAdvance(
            request.body, isUndoable: request.parameters.flag("undoable"),
            countsByJob: request.parameters.flag("byJob"),
            thenRate: request.parameters.number("thenRate")
        )
        return HandlerResult.advance
    }

    package static func listAdvancedJobs(_ request: ControlRequest) throws -> HTTPResponse {
        guard let jobs = request.world.advancedJobs, let tally = request.engine.tally else {
            throw ControlError(
                status: 409, error: "the last advance has not counted its runs by job",
                hint: "use POST /__admin/clock/advance?byJob=true")
        }
        return ControlResponse.json(try jobs.json(tally, in: request.world))
    }

    package static func getClockHistory(_ request: ControlRequest) -> HTTPResponse {
        let world = request.world
        func json(_ time: Instant?) -> JSON { time.map { .string($0.rfc3339()) } ?? .null }
        var times: JSONObject = [
            "undo": json(world.timeBeforeMove(all: false)), "undoAll": json(world.timeBeforeMove(all: true)),
        ]
        if let time = world.timeBeforeUndo { times["redo"] = json(time) }
        if world.history.moves.last?.isReset == true { times["reset"] = true }
        return ControlResponse.json(.object(times))
    }

    package static func undoClock(_ request: ControlRequest) throws -> HTTPResponse {
        let body = request.body
        return try response(to: request.world.undo(all: body.flag("all"), force: body.flag("force")), request.engine)
    }

    package static func redoClock(_ request: ControlRequest) throws -> HTTPResponse {
        try response(to: request.world.redo(force: request.body.flag("force")), request.engine)
    }

    private static func response(to reversal: Reversal, _ engine: Engine) throws -> HTTPResponse {
        engine.catchUp()
        var result: JSONObject = [
            "clock": try overview(engine), "discarded": .array(reversal.writes.ofUser.phrases.map(JSON.string)),
        ]
        let takenBack = reversal.writes.ofApplication.phrases
        if !takenBack.isEmpty { result["takenBack"] = .array(takenBack.map(JSON.string)) }
        if reversal.wasReset { result["reset"] = true }
        return ControlResponse.json(.object(result))
    }

    static func overview(_ engine: Engine) throws -> JSON {
        let due = try engine.store.access { db in try engine.agenda.firstRun(db)?.at }
        var clock = ClockState.json(engine.clock).objectValue ?? JSONObject()
        clock["now"] = .string(engine.clock.latest.rfc3339())
        clock["nextDue"] = due.map { .string($0.rfc3339()) } ?? .null
        return .object(clock)
    }

    /// Sets the clock. Setting it back repeats no run, because a job's next run is always after its last. An untouched
    /// world loads its seed again, so that the seed's dates are relative to the new time.
    package static func setClock(_ request: ControlRequest) throws -> HTTPResponse {
        let engine = request.engine
        let isUndoable = request.parameters.flag("undoable")
        if isUndoable || !request.body.has("now") { try request.world.loadAwaitedSeed() }
        guard !request.world.isAdvancing, !request.world.standsForDeliveries else {
            throw ControlError(status: 409, error: "an advance is in progress", hint: "wait for it to finish")
        }
        if engine.clock.mode == .real { request.world.history.isSeriesOver = true }
        if isUndoable { try request.world.undoably { try set(request) } } else { try set(request) }
        return ControlResponse.json(try overview(engine))
    }

    private static func set(_ request: ControlRequest) throws {
        let engine = request.engine
        let before = engine.clock.latest
        let mode = ClockState.mode(request.body, of: engine.clock)
        if request.body.has("now"), request.world.isUntouched { return try request.world.resetToSeed(clock: mode) }
        try request.transaction { db in
            try engine.setClock(mode, db)
            for api in request.world.apis { try api.clockChanged(from: before, db) }
        }
        engine.agenda.forgetAll()
        engine.catchUp()
    }
}
