import CivilTime
import MockCore

/// A turn of a world's actor as an observer gets it, with a world that it can read but not change.
struct ObservedTurn {
    let world: ObservedWorld
    let wall: Instant
    let deliveryNumbers: DeliveryNumbers

    /// What the world's clock shows.
    var now: Instant { world.now(wall: wall) }
    /// Each webhook reads this, and a key path would be slow.
    var generation: Int { world.generationOfWorld }
}

/// Gives read access to every property of a world, and to those of its methods that change nothing.
@dynamicMemberLookup
struct ObservedWorld {
    private let world: World

    fileprivate init(_ world: World) { self.world = world }

    subscript<Value>(dynamicMember property: KeyPath<World, Value>) -> Value { world[keyPath: property] }

    fileprivate var generationOfWorld: Int { world.generation }

    fileprivate func now(wall: Instant) -> Instant { world.now(wall: wall) }

    func retryMax(of delivery: Delivery) throws -> Int64 { try world.retryMax(of: delivery) }

    func isBeforeMidnight(_ delivery: Delivery) throws -> Bool { try world.isBeforeMidnight(delivery) }

    func missesHandler(_ delivery: Delivery) -> Bool { world.missesHandler(delivery) }
    func hasCopy(_ number: Int) -> Bool { world.hasCopy(number) }

    func checkpoint() throws -> Checkpoint { try Checkpoint(of: world) }

    func checkpointAfterReset(lastWebhookID: Int64) -> Checkpoint {
        Checkpoint(afterResetOf: world, lastWebhookID: lastWebhookID)
    }
}

extension WorldTurn {
    var observed: ObservedTurn {
        ObservedTurn(world: ObservedWorld(world), wall: wall, deliveryNumbers: deliveryNumbers)
    }
}
