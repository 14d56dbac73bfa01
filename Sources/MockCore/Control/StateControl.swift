import WireJSON

/// Handles the operations on a whole world, such as `/reset` and `/state`.
enum StateControl {
    static let handlers: [String: ControlHandler] = [
        "resetWorld": reset, "listDifferences": { ControlResponse.json($0.world.shared.differences.json) },
        "getState": get,
        // This loads the document synchronously. The server instead reads it outside the world's actor.
        "setState": { request in
            let wall = request.engine.clock.wall
            return try request.world.take(
                request.world.load(request.rawBody, overrides: request.parameters.text("settings"), wall: wall).read(),
                mutingJobs: request.parameters.flag("mute"), wall: wall)
        },
        "unmuteJobs": { request in
            try request.access { db in try Muting(api: request.scheduler0, db: db).end() }
            return ControlResponse.done
        },
    ]

    private static func get(_ request: ControlRequest) throws -> HTTPResponse {
        // This is safe because a single reader asks for one piece at a time.
        nonisolated(unsafe) let stream = try StateStream(request.world)
        return HTTPResponse(status: 200, headers: ControlResponse.headers, body: .pieces { try stream.next() })
    }

    /// Resets the tables and the clock to the seed. Snapshots are kept.
    private static func reset(_ request: ControlRequest) throws -> HTTPResponse {
        try request.world.mustNotAdvance()
        try request.world.resetToSeed()
        return ControlResponse.done
    }
}
