import MockCore
import Scheduler0MockUserInput
import WireJSON

/// `POST /__admin/seed/reload`: a reset that first reads the seed file again, and that an undo takes back.
enum SeedControl {
    static func reload(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        let path = actor.turn.world.options.seedPath
        let isReadable = path.map(InputFile.isRegular) ?? false
        do {
            let isAdvancing = actor.turn.world.isAdvancing
            var warnings: [String] = []
            if let path, isReadable { warnings = try replaceSeed(of: actor.turn.world, from: SeedFile(path: path)) }
            let call = try ControlDocument.builtIn.call("POST", "/reset", validBody: nil)
            let reset = WorldCall(call: call, properties: context.properties, world: context.world)
            let response = await WorldControl.reset(by: StateControl.resetUndoably, reset, actor)
            guard response.status < 400 else { return response }
            // A replay reads no file, and cannot end an advance at the same instant.
            let step = (HTTPRequest(method: "POST", path: context.call.path), done(nil, isReadable: false))
            context.world.recorder.startOver(after: isAdvancing ? nil : step, in: actor.turn.observed)
            return done(path, isReadable: isReadable, warnings: warnings)
        } catch {
            return .control(error: error)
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
