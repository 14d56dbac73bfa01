import MockCore
import OpenAPIContract
import Synchronization
import WireJSON

/// The control API at the edges: who may use it, the server's health, the worlds. The rest is the world's own.
struct Admin: Sendable {
    let access: AdminAccess
    let pages: BrowserGuard
    let worlds: Worlds
    let clock: WallClock

    /// Answers a call whose path is what follows `/__admin`; nil when there is no control API. A call that is wrong makes
    /// no world.
    func answer(_ call: HTTPRequest, world name: WorldName) async -> HTTPResponse? {
        if case .nobody = access { return nil }
        if let problem = pages.problem(host: call.header("Host"), origin: call.header("Origin")) {
            return problem.response
        }
        if let problem = access.problem(authorization: call.header("Authorization")) { return problem.response }
        do throws(ControlError) {
            let document = try ControlDocument.builtIn
            let read = try document.read(call)
            if read.operation.id == "listenToEvents" { return await listen(read, call, world: name) }
            let response = try await answer(read, world: name)
            return ContractCheck(document.contract, isStrict: false)(response, to: call, for: read.operation)
        } catch {
            return error.response
        }
    }

    /// Browsers and their like say in a header where they go on.
    private func listen(_ read: ControlCall, _ call: HTTPRequest, world name: WorldName) async -> HTTPResponse {
        let since = read.parameters.number("since") ?? call.header("Last-Event-ID").flatMap { Int64($0) }
        do { return try await worlds.open(name).listen(since: since).response } catch {
            return error.adminResponse
        }
    }

    private func answer(_ call: ControlCall, world name: WorldName) async throws(ControlError) -> HTTPResponse {
        switch call.operation.id {
        case "getHealth": return health
        case "getControlDocument":
            let text = String(decoding: try ControlDocument.builtIn.bytes, as: UTF8.self)
            return HTTPResponse(status: 200, headers: [("Content-Type", "application/json")], body: .text(text))
        case let id where TestControl.operations.contains(id):
            return try await TestControl(worlds: worlds, name: name).respond(to: call)
        case "listWorlds": return list
        case "dropWorld": return await drop(call.parameters.text("name") ?? "")
        default:
            do throws(WorldProblem) {
                let world = try await worlds.open(name, awaitsSeed: call.operation.id == "setClock")
                let isQuick =
                    call.operation.id == "resetWorld" && worlds.loadsSeedQuickly && world.lane.withLock { $0 == nil }
                if isQuick { return await world.control(call) }
                return await LongWork.run { await world.control(call) }
            } catch { return error.adminResponse }
        }
    }

    private var health: HTTPResponse {
        ControlResponse.json([
            "status": "ok", "version": .string(mockServerVersion),
            "uptimeSeconds": .int(clock.uptime.components.seconds),
        ])
    }

    private var list: HTTPResponse {
        let worlds = worlds.names.map { ["name": .string($0.text), "basePath": .string($0.basePath)] as JSON }
        return ControlResponse.json(["worlds": .array(worlds)])
    }

    private func drop(_ text: String) async -> HTTPResponse {
        let name = WorldName(text)
        if name == .default { return AdminProblem.defaultWorld.response }
        guard let name else { return AdminProblem.badWorldName(text).response }
        guard await worlds.drop(name) else { return AdminProblem.unknownWorld(text).response }
        return ControlResponse.done
    }
}
