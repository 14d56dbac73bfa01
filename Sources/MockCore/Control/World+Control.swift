package import CivilTime
import OpenAPIContract
import WireJSON

/// Handles one control request, whose parameters and body have been validated.
package typealias ControlHandler = @Sendable (ControlRequest) throws -> any HandlerReturn

/// A validated control request together with its world.
package struct ControlRequest {
    let world: World
    let parameters: ControlValues
    let body: ControlValues
    let rawBody: LongBody

    var engine: Engine { world.engine }
    var scheduler0: Scheduler0 { world.scheduler0 }

    /// The path parameter `id`. Use it only in operations whose path has one.
    var id: Int64 { parameters.number("id") ?? 0 }
    /// The path parameter `name`. Use it only in operations whose path has one.
    var name: String { parameters.text("name") ?? "" }

    /// Runs `body` with the store's connection, without beginning a transaction.
    func access<T>(_ body: (Database) throws -> T) throws -> T { try engine.store.access(body) }

    func transaction<T>(_ body: (Database) throws -> T) throws -> T {
        try access { db in try engine.transaction(db) { try body(db) } }
    }

    /// The job that the path names, and the API it belongs to.
    func job() throws -> (api: any MockedAPI, number: Int64) {
        for api in world.apis {
            if let number = try access({ db in try api.jobNumber(parameters.json["id"] ?? .null, db) }) {
                return (api, number)
            }
        }
        throw missingJob
    }

    var missingJob: ControlError {
        let name = parameters.text("id") ?? String(id)
        let meant = world.engine.readForHint("the names of jobs") { db in
            try world.apis.compactMap { try $0.controlID(ofJobNamed: name, db) }.first
        }
        let hint = meant.map { "did you mean \($0)?" } ?? "GET /__admin/jobs lists them"
        guard parameters.number("id") != nil || name.contains(":") else {
            return .body("id \"\(name)\" is not the id of a job", hint: hint)
        }
        return .missing("job \(name)", hint: hint)
    }
}

extension World {
    /// The world's path prefix, such as `/worlds/a`. It is empty for the default world.
    private var basePath: String { URLParts(baseURL).path }

    private static func controlError(_ error: any Error) -> ControlError {
        guard case WorldError.seed = error else { return .ours(error) }
        return ControlError(status: 409, error: "\(error)", hint: "the seed must be valid with this world's settings")
    }

    /// Handles a control request.
    ///
    /// - Parameter loadsSeed: A world that still awaits its seed loads it first.
    package func control(
        _ call: ControlCall, by handler: ControlHandler, loadsSeed: Bool = true, wall: Instant
    ) -> HandlerResult {
        engine.clock.observe(wall)
        engine.catchUp()
        do {
            if loadsSeed { try loadAwaitedSeed() }
            let answer = try handler(
                ControlRequest(
                    world: self, parameters: call.parameters, body: call.body, rawBody: call.rawBody)
            ).result
            noteWrite(call)
            engine.catchUp()
            return answer
        } catch {
            let isOfStore = (error as? DatabaseError)?.isBusy == false
            var error = error as? ControlError ?? Self.controlError(error)
            // Paths in the hint get this world's prefix, so that they work when pasted.
            error.hint = error.hint.replacing("/__admin/", with: "\(basePath)/__admin/")
            if error.status == 500 || isOfStore { engine.failures.append(error.error) }
            return .response(error.response)
        }
    }
}
