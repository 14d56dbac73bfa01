import Synchronization

/// The further names under which a server's worlds can be reached.
final class WorldAliases: Sendable {
    private let targets = Mutex<[WorldName: WorldName]>([:])

    /// The name that an alias leads to. Any other name is returned as it is.
    func resolve(_ name: WorldName) -> WorldName { targets.withLock { $0[name] ?? name } }

    /// Until `world` is dropped, `alias` leads to it. With nil, `alias` names its own world again.
    func set(_ alias: WorldName, of world: WorldName?) {
        targets.withLock { targets in
            let target = world.map { [targets] in targets[$0] ?? $0 }
            targets[alias] = target
        }
    }

    func removeAll(of world: WorldName) { targets.withLock { $0 = $0.filter { $0.value != world } } }
}
