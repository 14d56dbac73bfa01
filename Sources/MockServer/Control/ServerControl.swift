import ContractReport
import MockCore
import Sockets
import WireJSON

/// The control calls about the server itself: its health, its worlds and their event streams.
enum ServerControl {
    static func health(_ context: ServerCall) async -> HTTPResponse {
        if let failure = await context.worlds.failedHealthCheck() { return failure }
        return ControlResponse.json([
            "status": "ok", "version": .string(mockServerVersion),
            "uptimeSeconds": .int(context.worlds.clock.uptime.components.seconds),
        ])
    }

    static func document(_ context: ServerCall) throws -> HTTPResponse {
        let text = String(decoding: try ControlDocument.builtIn.bytes, as: UTF8.self)
        return HTTPResponse(status: 200, headers: [("Content-Type", "application/json")], body: .text(text))
    }

    static func certificateAuthority(_ context: ServerCall) -> HTTPResponse {
        guard let certificate = context.worlds.certificate else { return AdminProblem.noTLS.response }
        guard certificate.hasRoot else { return AdminProblem.unknownAuthority.response }
        return HTTPResponse(
            status: 200, headers: [("Content-Type", "application/x-pem-file")], body: .text(certificate.anchor))
    }

    static func webhookHosts(_ context: ServerCall) -> HTTPResponse {
        let list: JSON = context.worlds.webhookHosts.entries.map { .array($0.map(JSON.string)) } ?? .null
        let unlisted = context.worlds.statistics.unlistedHosts.sorted { $0.name < $1.name }.map { host -> JSON in
            ["host": .string(host.name), "warning": .string(host.warning)]
        }
        return ControlResponse.json(["list": list, "unlistedHosts": .array(unlisted)])
    }

    static func listWorlds(_ context: ServerCall) -> HTTPResponse {
        let worlds = context.worlds.names.map { ["name": .string($0.text), "basePath": .string($0.basePath)] as JSON }
        return ControlResponse.json(["worlds": .array(worlds)])
    }

    static func dropWorld(_ context: ServerCall) async throws -> HTTPResponse {
        let text = context.call.parameters.text("name") ?? ""
        let name = WorldName(text)
        if name == .default { return AdminProblem.defaultWorld.response }
        guard let name else { return AdminProblem.badWorldName(text).response }
        guard try await context.worlds.drop(name) else { return AdminProblem.unknownWorld(text).response }
        return ControlResponse.done
    }

    /// Opens the event stream. A browser that reconnects sends the ID of its last event in `Last-Event-ID`.
    static func listen(_ context: ServerCall) async throws -> HTTPResponse {
        let since = context.call.parameters.number("since") ?? context.headers["Last-Event-ID"].flatMap { Int64($0) }
        let world = try await context.worlds.open(context.name)
        let wantsRows = context.call.parameters.flag("rows")
        var response = await world.withTurn { world.events.listen(since: since, wantsRows: wantsRows, in: $0) }.response
        response.notes.isBeyondTheDocument = true
        return response
    }
}
