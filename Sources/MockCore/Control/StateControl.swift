import WireJSON

/// Handles the operations on a whole world, such as `/reset` and `/state`.
package enum StateControl {
    package static func listDifferences(_ request: ControlRequest) -> HTTPResponse {
        let shared = request.world.shared
        var body = shared.differences.json.objectValue ?? [:]
        if !shared.quirks.isEmpty { body["quirks"] = .array(shared.quirks.map(\.name).sorted().map(JSON.string)) }
        return ControlResponse.json(.object(body))
    }

    package static func unmuteJobs(_ request: ControlRequest) throws -> HTTPResponse {
        try request.access { db in try Muting(api: request.scheduler0, db: db).end() }
        return ControlResponse.done
    }

    package static func getState(_ request: ControlRequest) throws -> HTTPResponse {
        let names = request.parameters.text("only")?.split(separator: ",").map(String.init)
        // This is safe because a single reader asks for one piece at a time.
        nonisolated(unsafe) let stream = try StateStream(request.world, only: names)
        return HTTPResponse(status: 200, headers: ControlResponse.headers, body: .pieces { try stream.next() })
    }

    /// Resets the tables and the clock to the seed. Snapshots are kept.
    package static func resetWorld(_ request: ControlRequest) throws -> HTTPResponse {
        try request.world.mustNotAdvance()
        try request.world.resetToSeed()
        request.world.forgetMoves(because: "the world has been reset by POST /__admin/reset, which saves no copy")
        return ControlResponse.done
    }

    /// The reset of the command and the web UI.
    package static func resetUndoably(_ request: ControlRequest) throws -> HTTPResponse {
        let world = request.world
        guard !world.awaitsSeed else { return try resetWorld(request) }
        try world.mustNotAdvance()
        try world.resetUndoably()
        return ControlResponse.done
    }
}
