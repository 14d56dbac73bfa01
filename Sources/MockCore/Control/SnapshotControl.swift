import WireJSON

/// Handles `/snapshots`, which keeps named copies of a world.
package enum SnapshotControl {
    package static func listSnapshots(_ request: ControlRequest) -> HTTPResponse {
        ControlResponse.json(["snapshots": names(request.world)])
    }

    package static func forgetSnapshot(_ request: ControlRequest) throws -> HTTPResponse {
        guard request.world.snapshots.removeValue(forKey: request.name) != nil else { throw missing(request.name) }
        return ControlResponse.done
    }

    private static let maxSnapshots = 100

    private static func names(_ world: World) -> JSON { .array(world.snapshots.keys.sorted().map(JSON.string)) }

    package static func saveSnapshot(_ request: ControlRequest) throws -> HTTPResponse {
        let world = request.world
        guard world.snapshots[request.name] != nil || world.snapshots.count < maxSnapshots else {
            throw ControlError(
                status: 409, error: "a world keeps at most \(maxSnapshots) snapshots", hint: "DELETE one first")
        }
        world.snapshots[request.name] = try Snapshot(of: world)
        return ControlResponse.json(["snapshots": names(world), "name": .string(request.name)], status: 201)
    }

    package static func restoreSnapshot(_ request: ControlRequest) throws -> HTTPResponse {
        guard let copy = request.world.snapshots[request.name] else { throw missing(request.name) }
        try request.world.mustNotAdvance()
        try request.world.restore(copy)
        request.world.forgetLaterMoves()
        return ControlResponse.done
    }

    private static func missing(_ name: String) -> ControlError {
        .missing("snapshot \"\(name)\"", hint: "save it first: PUT /__admin/snapshots/\(name)")
    }
}
