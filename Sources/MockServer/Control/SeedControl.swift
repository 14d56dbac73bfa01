import MockCore
import Scheduler0MockUserInput
import WireJSON

/// `POST /__admin/seed/reload`: a reset that first reads the seed file again, and that an undo takes back.
enum SeedControl {
    static func reload(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        let world = actor.turn.world
        let earlier = world.options.seed
        let given = context.call.body.json["seed"]
        let path = given == .none ? world.options.seedPath : nil
        let isReadable = path.map(InputFile.isRegular) ?? false
        do {
            var warnings: [String] = []
            if let given { try replaceSeed(of: world, with: given) }
            if let path, isReadable { warnings = try replaceSeed(of: world, from: SeedFile(path: path)) }
            let step = repetition(of: context.call, newSeed: world.options.seed == earlier ? nil : world.options.seed)
            while world.isAdvancing {
                // As a step of its own, it ends the advance of a replay at the same point.
                let end = try ControlDocument.builtIn.call("DELETE", "/clock/advance", validBody: nil)
                _ = try await ControlTable.operation(of: end).run(end, in: context.world)
            }
            let call = try ControlDocument.builtIn.call("POST", "/reset", validBody: nil)
            let reset = WorldCall(call: call, properties: context.properties, world: context.world)
            let response = await WorldControl.runInCore(StateControl.resetUndoably, reset, actor)
            guard response.status < 400 else { return response }
            context.world.recorder.startOver(after: (step, done(nil, isReadable: false)), in: actor.turn.observed)
            return done(path, isReadable: isReadable, warnings: warnings)
        } catch {
            return .control(error: error)
        }
    }

    /// The request that has the same effect in a replay, which reads no file.
    private static func repetition(of call: ControlCall, newSeed: WorldOptions.Seed?) -> HTTPRequest {
        var request = HTTPRequest(method: "POST", path: call.path)
        if case .document(let seed, _)? = newSeed {
            request.body = JSON.object(["seed": seed]).serialized(escapingHTML: false)
        }
        return request
    }

    private static func replaceSeed(of world: World, with seed: JSON) throws(ControlError) {
        do { _ = try world.replaceSeed(with: .document(seed, name: "seed")) } catch {
            throw ControlError(status: 400, error: "\(error)", hint: "nothing was changed")
        }
    }

    private static func done(_ path: String?, isReadable: Bool, warnings: [String] = []) -> HTTPResponse {
        ControlResponse.json([
            "seedFile": path.map(JSON.string) ?? .null, "reloaded": .bool(isReadable),
            "message": .string(message(path, isReadable: isReadable)), "warnings": .array(warnings.map(JSON.string)),
        ])
    }

    private static func replaceSeed(of world: World, from file: SeedFile) throws(ControlError) -> [String] {
        do {
            var warnings: [String] = []
            let seed = try file.read { warnings.append($0) }
            return try warnings + world.replaceSeed(with: seed)
        } catch {
            throw ControlError(status: 422, error: file.message(for: error), hint: "nothing was changed")
        }
    }

    private static func message(_ path: String?, isReadable: Bool) -> String {
        guard let path else { return "Reset to the seed." }
        return isReadable
            ? "Reset to the seed, read again from \(path)."
            : "Reset to the seed as it was last read: \(path) no longer exists, or is not a regular file."
    }
}
