import CivilTime
import WireJSON

/// Handles `/clock`. The steps of an advance are in `World+Advance.swift`.
package enum ClockControl {
    package static func getClock(_ request: ControlRequest) throws -> HTTPResponse {
        ControlResponse.json(try overview(request.engine))
    }

    package static func advanceClock(_ request: ControlRequest) throws -> any HandlerReturn {
        if request.body.flag("dryRun") { return try request.world.forecast(request.body) }
        try request.world.beginAdvance(request.body, isUndoable: request.parameters.flag("undoable"))
        return HandlerResult.advance
    }

    package static func getClockHistory(_ request: ControlRequest) -> HTTPResponse {
        func time(all: Bool) -> JSON { request.world.timeBeforeMove(all: all).map { .string($0.rfc3339()) } ?? .null }
        return ControlResponse.json(["undo": time(all: false), "undoAll": time(all: true)])
    }

    package static func undoClock(_ request: ControlRequest) throws -> HTTPResponse {
        let discarded = try request.world.undo(all: request.body.flag("all"), force: request.body.flag("force"))
        request.engine.catchUp()
        return ControlResponse.json([
            "clock": try overview(request.engine), "discarded": .array(discarded.map(JSON.string)),
        ])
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
        if !engine.clock.isFrozen { request.world.history.isSeriesOver = true }
        if isUndoable { try request.world.saveMove() }
        let before = engine.clock.latest
        let mode = ClockState.mode(request.body, of: engine.clock)
        if request.body.has("now"), request.world.isUntouched {
            try request.world.resetToSeed(clock: mode)
            try request.world.noteReseeding()
            return ControlResponse.json(try overview(engine))
        }
        try request.transaction { db in
            try engine.setClock(mode, db)
            for api in request.world.apis { try api.clockChanged(from: before, db) }
        }
        engine.agenda.forgetAll()
        engine.catchUp()
        return ControlResponse.json(try overview(engine))
    }
}
