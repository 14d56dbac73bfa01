import WireJSON

/// The whole world: `/reset` and `/state`.
enum StateControl {
    static let handlers: [String: ControlHandler] = [
        "resetWorld": reset, "listDifferences": { ControlResponse.json($0.world.shared.differences.json) },
        "getState": get,
        // The server reads a document beside the world; here one comes after the other.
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
        // Asked for one piece after the other, by one reader.
        nonisolated(unsafe) let stream = try StateStream(request.world)
        return HTTPResponse(status: 200, headers: ControlResponse.headers, body: .pieces { try stream.next() })
    }

    /// Back to the seed: tables and clock. Snapshots stay.
    private static func reset(_ request: ControlRequest) throws -> HTTPResponse {
        try request.world.mustNotAdvance()
        try request.world.resetToSeed()
        return ControlResponse.done
    }
}
