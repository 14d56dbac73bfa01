import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// The control calls of a test runner: one to set a test's world up, one to finish it, and the reports.
enum TestControl {
    static func begin(_ context: ServerCall) async throws -> HTTPResponse {
        let body = context.call.body, worlds = context.worlds
        worlds.reopen(context.name)
        let world = try await worlds.open(context.name, awaitsSeed: true)
        world.reports.beginTest(named: body.text("name"), isCounted: body.flag("counted"))
        try world.reports.accept(body.json["acceptDifferences"]?.arrayValue?.compactMap(\.stringValue) ?? [])
        if body.flag("report") { world.reports.own.start(with: try LiveReport.emptyReport()) }
        let chosen = SettingsLayers.resolve(body.list("settings").map(\.json))
        let settings = SettingsLayers.resolve([body.json["defaults"] ?? [:], chosen])
        let document = try ControlDocument.builtIn, clock = await world.sweep.beginSetUp(body, of: world)
        let calls =
            try (settings == [:] ? [] : [document.call("PUT", "/settings", validBody: settings)]) + [
                // Reading the clock loads the seed too, and is recorded.
                document.call(clock == nil ? "GET" : "PUT", "/clock", validBody: clock),
                document.call("GET", "/login", validBody: nil),
            ]
        let steps = try calls.map { (call: $0, operation: try ControlTable.operation(of: $0)) }
        let setUp: @Sendable () async -> HTTPResponse = {
            defer { world.sweep.endSetUp() }
            var response = ControlResponse.done
            for step in steps where response.status < 400 { response = await step.operation.run(step.call, in: world) }
            guard response.status < 400, case .json(let login) = response.body else { return response }
            return ControlResponse.json(["login": login, "settings": chosen])
        }
        if worlds.loadsSeedQuickly, await world.withTurn({ $0.world.awaitsSeed }) { return await setUp() }
        return await LongWork.run(setUp)
    }

    static func end(_ context: ServerCall) async -> HTTPResponse {
        let name = context.name, keepsWorld = context.call.parameters.flag("keep")
        guard keepsWorld || name != .default else { return AdminProblem.defaultWorld.response }
        guard let world = context.worlds.find(name) else { return AdminProblem.unknownWorld(name.text).response }
        let quotaNotice = await world.withTurn { $0.world.quotaNotice }
        world.sweep.noteEnd(hasFailed: context.call.parameters.json["failed"]?.boolValue)
        if !keepsWorld { await context.worlds.close(name) }
        var response =
            world.reports.own.report.map { ControlResponse.json(JSONReport($0).partial) } ?? ControlResponse.done
        if let quotaNotice { response.headers.append(("X-Mock-Quota", quotaNotice)) }
        return response
    }

    static func testReport(_ context: ServerCall) throws -> HTTPResponse {
        guard let world = context.worlds.find(context.name) else {
            return AdminProblem.unknownWorld(context.name.text).response
        }
        return try response(world.reports.own, hint: "PUT /__admin/test with \"report\": true starts one")
    }

    static func startReport(_ context: ServerCall) throws -> HTTPResponse {
        context.worlds.statistics.startReport(with: try LiveReport.emptyReport())
        return ControlResponse.done
    }

    static func serverReport(_ context: ServerCall) throws -> HTTPResponse {
        try response(context.worlds.statistics.liveReport, hint: "PUT /__admin/report starts one")
    }

    private static func response(_ live: LiveReport, hint: String) throws(ControlError) -> HTTPResponse {
        guard let report = live.report else {
            throw ControlError(status: 409, error: "no report has been started", hint: hint)
        }
        return ControlResponse.json(JSONReport(report).partial)
    }
}
