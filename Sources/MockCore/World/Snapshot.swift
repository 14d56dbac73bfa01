/// A copy of all the state of a world that affects responses. Logs and findings are not part of it.
struct Snapshot {
    private let store: Store
    private let quirkState: QuirkState

    init(of world: World) throws {
        let engine = world.engine
        if case .ticking = engine.clock.mode { try engine.store.access { db in try engine.saveClock(db) } }
        store = try engine.store.copied()
        quirkState = world.scheduler0.quirkState
    }

    func restore(into world: World) throws {
        try world.replaceContents(with: store)
        world.scheduler0.quirkState = quirkState
    }
}
