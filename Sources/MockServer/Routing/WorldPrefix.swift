import MockCore
import Synchronization

/// A copy of a world's setting `flaskPrefix`, so that the router can find a path's API without a turn of the actor.
final class WorldPrefix: WorldObserver {
    private let prefix: Mutex<String>

    init(_ prefix: String) { self.prefix = Mutex(prefix) }

    var current: String { prefix.withLock { $0 } }

    func didChange(in turn: ObservedTurn) {
        let latest = turn.world.flaskPrefix
        prefix.withLock { $0 = latest }
    }
}
