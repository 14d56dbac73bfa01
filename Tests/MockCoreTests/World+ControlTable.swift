import CivilTime
import OpenAPIContract

@testable import MockCore
@testable import MockServer

extension World {
    /// The core's part of the operations to which the server adds steps of its own.
    private static let innerHandlers: [String: ControlHandler] = [
        "resetWorld": StateControl.resetWorld, "undoClock": ClockControl.undoClock,
        "redoClock": ClockControl.redoClock,
        "listResources": ResourceControl.listResources,
        "setState": { request in
            let world = request.world
            let wall = request.engine.clock.wall
            let load = try world.load(request.rawBody, overrides: request.parameters.text("settings"), wall: wall)
            return try world.take(load.read(), mutingJobs: request.parameters.flag("mute"), wall: wall)
        },
    ]

    /// Handles a control call without a server, with the handler that `ControlTable` names.
    func control(_ call: ControlCall, wall: Instant) -> HandlerResult {
        let handler: ControlHandler = { request in
            if case .core(let run) = try ControlTable.operation(of: call).handler { return try run(request) }
            guard let run = Self.innerHandlers[call.operation.id] else {
                throw WorldError.noHandler(operation: call.operation.id)
            }
            return try run(request)
        }
        return control(call, by: handler, wall: wall)
    }
}
