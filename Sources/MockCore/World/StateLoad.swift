package import CivilTime
import Scheduler0MockUserInput
import WireJSON

/// Loads the body of `PUT /__admin/state` into a temporary world. The target world keeps serving requests meanwhile,
/// and then takes over the temporary world's contents.
package struct StateLoad: Sendable {
    fileprivate let body: LongBody
    fileprivate let options: WorldOptions
    fileprivate let document: APIDocument
    fileprivate let clock: WorldClock
    fileprivate let isInFile: Bool

    /// Reads the state document. This can be slow, but does not use the target world and so can run outside its actor.
    package func read() throws(ControlError) -> LoadedState {
        do {
            // A world on disk loads the state on disk too. For an empty path, SQLite creates a temporary file.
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
                    try world.switchOn(standing: world.options.faults, db)
                }
            }
        } catch WorldError.seed(_, let pointer, let reason) {
            let line = text.place(of: pointer).map { "see \($0); " } ?? ""
            throw ControlError.body(
                "at \(pointer.isEmpty ? "the top" : pointer): \(reason)", hint: "\(line)nothing was changed")
        }
    }
}

/// A loaded state. It can cross threads safely because nothing else refers to its temporary world.
package struct LoadedState: Sendable {
    fileprivate nonisolated(unsafe) let world: World
}

extension World {
    /// Prepares to load a state document. Call `read` on the result, and pass what that returns to `take`.
    package func load(_ body: LongBody, wall: Instant) throws(ControlError) -> StateLoad {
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

    /// Replaces the world's contents with a loaded state.
    package func take(_ state: LoadedState, wall: Instant) throws(ControlError) -> HTTPResponse {
        try take(state, mutingJobs: false, wall: wall)
    }

    package func take(_ state: LoadedState, mutingJobs: Bool, wall: Instant) throws(ControlError) -> HTTPResponse {
        engine.clock.observe(wall)
        try mustNotAdvance()
        do {
            try replaceContents(with: state.world.engine.store)
            if mutingJobs { try engine.store.access { db in try Muting(api: scheduler0, db: db).begin() } }
        } catch { throw .ours(error) }
        forgetLaterMoves()
        shared.differences.add(state.world.shared.differences.entries)
        shared.hints += state.world.shared.hints
        shared.seededJobWarnings = state.world.seededJobWarnings
        engine.catchUp()
        return ControlResponse.done
    }

    /// If the store cannot be copied, the world is unchanged.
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
