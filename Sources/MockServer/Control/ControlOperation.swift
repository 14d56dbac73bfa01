import MockCore
import OpenAPIContract

/// A row of the `ControlTable`.
struct ControlOperation: Sendable {
    typealias ServerHandler = @Sendable (ServerCall) async throws -> HTTPResponse
    typealias WorldHandler = @Sendable (WorldCall, isolated WorldActor) async -> HTTPResponse
    typealias TurnHandler = @Sendable (WorldCall, WorldTurn) throws -> HandlerResult

    enum Handler: Sendable {
        /// Needs only the world. These handlers are in `MockCore/Control`.
        case core(ControlHandler)
        /// Runs in one turn of the world's actor, and again if it has to wait.
        case turn(TurnHandler)
        /// Runs in the world's actor, and may suspend.
        case world(WorldHandler)
        /// Needs no world, or finds its own. Observers are not notified.
        case server(ServerHandler)
    }

    let handler: Handler
    var properties: ControlProperties

    init(
        _ handler: Handler, _ effect: ControlProperties.Effect = .other, isRecorded: Bool = true,
        loadsSeed: Bool = true, isObserved: Bool = true, event: String? = nil
    ) {
        self.handler = handler
        properties = ControlProperties(
            effect: effect, isRecorded: isRecorded, loadsSeed: loadsSeed, isObserved: isObserved, event: event)
    }
}

/// A control call as a server handler sees it.
struct ServerCall: Sendable {
    let call: ControlCall
    let headers: Headers
    /// The world that the path names. It need not exist.
    let name: WorldName
    let worlds: Worlds
}

/// A control call as a world's handler sees it.
struct WorldCall: Sendable {
    let call: ControlCall
    let properties: ControlProperties
    let world: ServedWorld

    var parameters: ControlValues { call.parameters }
}

extension ControlOperation {
    /// Runs the handler on the calling thread.
    func run(_ call: ControlCall, in world: ServedWorld) async -> HTTPResponse {
        let context = WorldCall(call: call, properties: properties, world: world)
        let response = await world.actor.control(call, properties) { actor in
            switch handler {
            case .core(let run): return await WorldControl.runInCore(run, context, actor)
            case .world(let run): return await run(context, actor)
            case .turn(let run):
                return await actor.resolve(writes: call.operation.method != "GET") { turn in
                    do { return try run(context, turn) } catch { return .response(.control(error: error)) }
                }
            case .server: return .control(error: WorldError.noHandler(operation: call.operation.id))
            }
        }
        // Whoever has moved the clock may use the application next.
        if call.changesStoredData { await world.followers.awaitAcknowledgements() }
        return response
    }
}

extension HTTPResponse {
    /// Converts an error that a handler has thrown into the control API's error response.
    static func control(error: any Error) -> HTTPResponse {
        if let problem = error as? WorldProblem { return problem.adminResponse }
        return (error as? ControlError ?? .ours(error)).response
    }
}
