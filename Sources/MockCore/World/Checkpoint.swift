package import CivilTime
package import WireJSON

/// What a replay needs, besides a world's options, to begin in the middle of that world's life.
///
/// Taking one changes nothing, and is cheap for a world in memory. It becomes JSON only when a recording is saved.
package struct Checkpoint: Sendable {
    /// The limit for the database, which is copied into memory.
    private static let maximumStoredMiB = 64

    package struct Problem: Error, CustomStringConvertible {
        package let description: String
    }

    /// The world's state, or nil if the world has just loaded its seed.
    var state: Snapshot?
    var isUntouched = false
    var snapshots: [String: Snapshot] = [:]
    var forwarding: Forwarding?
    var lastWebhookID: Delivery.ID = 0
    /// See `WorldAddresses.hosts`.
    var hosts: [String] = []

    package var byteCount: Int { snapshots.values.reduce(state?.byteCount ?? 0) { $0 + $1.byteCount } }
}

extension Checkpoint {
    /// See ``World/isReadyForCheckpoint``.
    package init(of world: World) throws {
        guard try world.engine.store.byteCount() <= Self.maximumStoredMiB << 20 else {
            throw Problem(description: "the world's database is larger than \(Self.maximumStoredMiB) MiB")
        }
        self.init(afterResetOf: world, lastWebhookID: world.lastWebhookID)
        state = try Snapshot(of: world)
        isUntouched = world.isUntouched
    }

    /// - Parameter lastWebhookID: The last ID from before the reset, since a seed may send webhooks at once.
    package init(afterResetOf world: World, lastWebhookID: Delivery.ID) {
        self.init(snapshots: world.snapshots, forwarding: world.shared.forwarding, lastWebhookID: lastWebhookID)
        hosts = world.engine.addresses.hosts
    }
}

extension World {
    /// The world in memory, as it was at the checkpoint. A reset still returns it to the seed of `options`.
    package convenience init(at checkpoint: Checkpoint, options: WorldOptions, document: APIDocument, wall: Instant)
        throws
    {
        try self.init(unopened: options, databasePath: nil, document: document, wall: wall)
        snapshots = checkpoint.snapshots
        shared.forwarding = checkpoint.forwarding
        for host in checkpoint.hosts { noteAddress(host: host) }
        engine.deliveries = ActiveDeliveries(lastID: checkpoint.lastWebhookID)
        if let state = checkpoint.state { try state.restore(into: self) } else { try open(wall: wall) }
        if checkpoint.isUntouched { noteSeeded() }
    }

    /// Whether a checkpoint can be taken now. A checkpoint cannot represent active deliveries, awaited or timed-out
    /// workers, or a test's unfinished set-up.
    package var isReadyForCheckpoint: Bool {
        engine.deliveries.isEmpty && !awaitsSeed && shared.muted.copies.isEmpty && engine.awaitedRuns.isEmpty
            && engine.advance?.timedOutExecutors.isEmpty != false
    }

    /// The body of a request that would finish the advance that is under way.
    package var restOfAdvance: JSON? {
        guard let advance = engine.advance else { return .none }
        var body: JSONObject = ["to": .string(advance.target.rfc3339())]
        if advance.waitsForWorkers { body["waitForWorkers"] = true }
        return .object(body)
    }

    /// Returns the world as it was loaded from its database, before anything ran. It returns nil for a new world, and
    /// on every call after the first.
    package func takeResumedCheckpoint() throws -> Checkpoint? {
        defer { resumedCheckpoint = nil }
        return try resumedCheckpoint?.get()
    }
}
