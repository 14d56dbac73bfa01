import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// The control calls of a test runner: one to set a test's world up, one to finish it, and the reports.
struct TestControl {
    static let operations: Set = ["beginTest", "getTestReport", "endTest", "startReport", "getReport"]

    let worlds: Worlds
    let name: WorldName

    func respond(to call: ControlCall) async throws(ControlError) -> HTTPResponse {
        switch call.operation.id {
        case "beginTest": return try await begin(call.body)
        case "startReport":
            worlds.statistics.startReport(with: try LiveReport.emptyReport())
            return ControlResponse.done
        case "getReport": return try Self.report(worlds.statistics.liveReport, hint: "PUT /__admin/report starts one")
        case "getTestReport":
            guard let world = worlds.find(name) else { return AdminProblem.unknownWorld(name.text).response }
            return try Self.report(world.reports.own, hint: "PUT /__admin/test with \"report\": true starts one")
        default: return await end(keepingWorld: call.parameters.flag("keep"))
        }
    }

    private func begin(_ body: ControlValues) async throws(ControlError) -> HTTPResponse {
        worlds.reopen(name)
        let actor: WorldActor
        do { actor = try await worlds.open(name, awaitsSeed: true) } catch {
            return error.adminResponse
        }
        actor.reports.beginTest(named: body.text("name"), isCounted: body.flag("counted"))
        if body.flag("report") { actor.reports.own.start(with: try LiveReport.emptyReport()) }
        let chosen = SettingsLayers.resolve(body.list("settings").map(\.json))
        let settings = SettingsLayers.resolve([body.json["defaults"] ?? [:], chosen])
        let document = try ControlDocument.builtIn, clock = body.json["clock"]
        let calls =
            try (settings == [:] ? [] : [document.call("PUT", "/settings", validBody: settings)]) + [
                // Reading the clock loads the seed too, and is recorded.
                document.call(clock == nil ? "GET" : "PUT", "/clock", validBody: clock),
                document.call("GET", "/login", validBody: nil),
            ]
        let setUp: @Sendable () async -> HTTPResponse = {
            let response = await actor.control(untilError: calls)
            guard response.status < 400, case .json(let login) = response.body else { return response }
            return ControlResponse.json(["login": login, "settings": chosen])
        }
        if worlds.loadsSeedQuickly, await actor.isNew { return await setUp() }
        return await LongWork.run(setUp)
    }

    private func end(keepingWorld: Bool) async -> HTTPResponse {
        guard keepingWorld || name != .default else { return AdminProblem.defaultWorld.response }
        guard let world = worlds.find(name) else { return AdminProblem.unknownWorld(name.text).response }
        if !keepingWorld { await worlds.close(name) }
        return world.reports.own.report.map { ControlResponse.json(JSONReport($0).partial) } ?? ControlResponse.done
    }

    private static func report(_ reports: LiveReport, hint: String) throws(ControlError) -> HTTPResponse {
        guard let report = reports.report else {
            throw ControlError(status: 409, error: "no report has been started", hint: hint)
        }
        return ControlResponse.json(JSONReport(report).partial)
    }
}

extension WorldActor {
    fileprivate var isNew: Bool { world.awaitsSeed }

    /// The response to the first call that fails, or else to the last.
    fileprivate func control(untilError calls: [ControlCall]) async -> HTTPResponse {
        var response = ControlResponse.done
        for call in calls where response.status < 400 { response = await control(call) }
        return response
    }
}
