import MockCore
import OpenAPIContract
import WireJSON

/// Control calls that go to the core, and those that need more than one turn of the world's actor.
enum WorldControl {
    static func runInCore(
        _ run: @escaping ControlHandler, _ context: WorldCall, _ actor: isolated WorldActor
    ) async -> HTTPResponse {
        let call = context.call
        let properties = context.properties
        let handler: @Sendable (WorldTurn) -> HandlerResult = { turn in
            turn.world.control(call, by: run, loadsSeed: properties.loadsSeed, wall: turn.wall)
        }
        guard properties.movesClock, !call.body.flag("dryRun") else {
            return await actor.resolve(writes: call.operation.method != "GET", handler)
        }
        // Setting the clock forward may start runs. The response waits for their webhooks, as that of an advance does.
        return await actor.moveClock(thenAwaitingDeliveries: properties.effect == .setsClock, handler)
    }

    static func endAdvance(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        await actor.endAdvance() ?? AdminProblem.noAdvance.response
    }

    static func reset(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        while actor.turn.world.isAdvancing { _ = await actor.endAdvance() }
        return await runInCore(StateControl.resetWorld, context, actor)
    }

    static func undo(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        await reverse(by: ClockControl.undoClock, context, actor)
    }

    static func redo(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        await reverse(by: ClockControl.redoClock, context, actor)
    }

    /// Only an undo or a redo that has happened is recorded, because a refusal can depend on moves before the recording
    /// began.
    private static func reverse(by run: @escaping ControlHandler, _ context: WorldCall, _ actor: isolated WorldActor)
        async -> HTTPResponse
    {
        let response = await runInCore(run, context, actor)
        guard let reversal = actor.turn.world.takeReversal() else { return response }
        // The world no longer waits for these, but their receivers have got them.
        for row in context.world.pending.rows where reversal.webhooks.contains(row.delivery.id) {
            context.world.deliveries.addAbandoned(row.delivery, after: row.waited, of: actor.webhooks)
        }
        let reset = context.world.logResets.follow(reversal, in: actor.turn.observed)
        context.world.deliveries.mark(reversal, after: reset)
        context.world.recorder.add(reversal, by: context.call, response, in: actor.turn.observed)
        return response
    }

    /// Parses the state document outside the actor, so that the world can serve requests meanwhile.
    static func loadState(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        let world = actor.turn.world
        let generation = world.generation
        defer { actor.worldChanged() }
        do throws(ControlError) {
            let overrides = context.parameters.text("settings")
            let load = try world.load(context.call.rawBody, overrides: overrides, wall: actor.turn.wall)
            let state = try await LongWork.run { Result { () throws(ControlError) in try load.read() } }.get()
            guard world.generation == generation else { throw ControlError.superseded }
            let response = try world.take(state, mutingJobs: context.parameters.flag("mute"), wall: actor.turn.wall)
            world.noteWrite(context.call)
            return response
        } catch {
            if error.status == 500 { world.failures.append(error.error) }
            return error.response
        }
    }
}

extension WorldTurn {
    /// Sends a control request straight to the core, without notifying observers. Returns the response's JSON body, or
    /// nil if there is no immediate one.
    func control(_ call: HTTPRequest) -> JSON? {
        guard let read = try? ControlDocument.builtIn.read(call),
            case .core(let handler)? = try? ControlTable.operation(of: read).handler,
            case .response(let response) = world.control(read, by: handler, wall: wall),
            case .json(let json) = response.body
        else { return nil }
        return json
    }
}
