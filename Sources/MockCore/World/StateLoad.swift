public import CivilTime
import UserInput
import WireJSON

/// `PUT /__admin/state`: the document is read into a world of its own beside the one that it is for, which is served
/// meanwhile and then takes over all that the other holds.
public struct StateLoad: Sendable {
    fileprivate let body: LongBody
    fileprivate let options: WorldOptions
    fileprivate let document: APIDocument
    fileprivate let clock: WorldClock
    fileprivate let isInFile: Bool

    /// Reads the document. It takes as long as that is long, and nothing of the world it is for.
    public func read() throws(ControlError) -> LoadedState {
        do {
            // Where a world lies in a file, so does what is loaded: SQLite takes an empty path for a file of its own.
            let world = try World(
                unopened: options, databasePath: isInFile ? "" : nil, document: document, wall: clock.wall)
            world.engine.clock = clock
            try body.withBytes { bytes in
                try InputText.decoding(bytes, as: .seed) { try Self.load($0, into: world) }
            }
            return LoadedState(world: world)
        } catch let error as ControlError {
            throw error
        } catch let error as InputError {
            throw .body("the body cannot be read: \(error)", hint: "nothing was changed")
        } catch {
            throw .ours(error)
        }
    }

    private static func load(_ text: InputText, into world: World) throws {
        do {
            let source = try StateSource(text: text) { world.shared.hints.append("state: \($0)") }
            guard let source else { throw WorldError.noObject(file: "state") }
            try world.engine.store.access { db in
                try world.engine.transaction(db) {
                    try world.engine.saveClock(db)
                    try world.loadSeed(source, file: "state", db)
                }
            }
        } catch WorldError.seed(_, let pointer, let reason) {
            let line = text.place(of: pointer).map { "see \($0); " } ?? ""
            throw ControlError.body(
                "at \(pointer.isEmpty ? "the top" : pointer): \(reason)", hint: "\(line)nothing was changed")
        }
    }
}

/// A state that has been read, and that nobody else knows of.
public struct LoadedState: Sendable {
    fileprivate nonisolated(unsafe) let world: World
}

extension World {
    /// What it takes to read a state for this world.
    public func load(_ body: LongBody, wall: Instant) throws(ControlError) -> StateLoad {
        try load(body, overrides: nil, wall: wall)
    }

    /// - Parameter overrides: Settings, as JSON text, that take precedence over the document's.
    package func load(_ body: LongBody, overrides: String?, wall: Instant) throws(ControlError) -> StateLoad {
        engine.clock.observe(wall)
        try mustNotAdvance()
        return StateLoad(
            body: body, options: try optionsForLoading(overrides: overrides), document: document, clock: engine.clock,
            isInFile: !engine.store.isInMemory)
    }

    /// Puts a state in place of all the world holds.
    public func take(_ state: LoadedState, wall: Instant) throws(ControlError) -> HTTPResponse {
        try take(state, mutingJobs: false, wall: wall)
    }

    package func take(_ state: LoadedState, mutingJobs: Bool, wall: Instant) throws(ControlError) -> HTTPResponse {
        engine.clock.observe(wall)
        try mustNotAdvance()
        do {
            try replaceContents(with: state.world.engine.store)
            if mutingJobs { try engine.store.access { db in try Muting(api: scheduler0, db: db).begin() } }
        } catch { throw .ours(error) }
        shared.differences.add(state.world.shared.differences.entries)
        shared.hints += state.world.shared.hints
        engine.catchUp()
        return ControlResponse.done
    }

    /// When the store fails, everything is as before.
    func replaceContents(with other: Store) throws {
        try engine.store.take(from: other)
        try engine.store.access { db in try reload(db) }
        noteTouched()
    }

    func mustNotAdvance() throws(ControlError) {
        guard isAdvancing else { return }
        throw ControlError(status: 409, error: "an advance is in progress", hint: "wait for it to finish")
    }
}
