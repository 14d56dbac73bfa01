import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// The control operations with which a test runner sets up and ends a test, and those that start and read reports.
enum TestControl {
    static func begin(_ context: ServerCall) async throws -> HTTPResponse {
        let body = context.call.body
        let worlds = context.worlds
        let setUp = try TestSetUp(context.call.body)
        try setUp.environment.check(worlds.webhookHosts)
        try setUp.environment.checkBaseURL(mockHost: context.call.host)
        let name = body.text("name") ?? body.text("place").map(worlds.unnamedTests.nextName)
        worlds.reopen(context.name)
        let world = try await worlds.open(context.name, awaitsSeed: true, isForTest: true)
        world.test.begin(setUp)
        world.reports.beginTest(named: name, isCounted: body.flag("counted"))
        try world.reports.accept(as: setUp.strictMode)
        if body.flag("report") || !setUp.strictMode.rules.isEmpty {
            world.reports.own.start(with: try LiveReport.emptyReport(of: setUp.environment.api))
        }
        let document = try ControlDocument.builtIn
        let settings = SettingsLayers.resolve([setUp.defaults, setUp.settings])
        let clock = await world.sweep.beginSetUp(try resolved(body, name: name, setUp), of: world)
        let calls =
            try (settings == [:] ? [] : [document.call("PUT", "/settings", validBody: settings)]) + [
                // Reading the clock loads the seed too, and is recorded.
                document.call(clock == nil ? "GET" : "PUT", "/clock", validBody: clock)
            ]
        let work: @Sendable () async -> HTTPResponse = {
            let response = await run(calls, in: world)
            world.sweep.endSetUp()
            guard response.status < 400 else { return response }
            return await finish(setUp, with: body.flag("seedFollows") ? [] : setUp.lastCalls, in: world)
        }
        if worlds.loadsSeedQuickly, await world.withTurn({ $0.world.awaitsSeed }) { return await work() }
        return await LongWork.run(work)
    }

    /// A test's own seed has a call of its own, because it may be far larger than any other body.
    static func loadSeed(_ context: ServerCall) async throws -> HTTPResponse {
        guard let world = context.worlds.find(context.name) else {
            return AdminProblem.unknownWorld(context.name.text).response
        }
        let setUp = try world.test.setUp()
        var query: [(name: String, value: String)] = [("settings", setUp.settings.text)]
        if context.call.parameters.flag("mute") { query.append(("mute", "true")) }
        var request = HTTPRequest(method: "PUT", path: "/state", query: query)
        switch context.call.rawBody {
        case .bytes(let bytes): request.body = bytes
        case .file(let file): request.file = file
        }
        let load = try ControlDocument.builtIn.read(request)
        return await LongWork.run {
            let earlier = await faultNames(in: world)
            return await finish(setUp, with: [load] + setUp.lastCalls, faultsBeforeOwnSeed: earlier, in: world)
        }
    }

    static func settings(_ context: ServerCall) throws -> HTTPResponse {
        let environment = try TestEnvironment(context.call.body)
        try environment.check(context.worlds.webhookHosts)
        return ControlResponse.json(SettingsLayers.resolve(try environment.settings()))
    }

    /// The body with the name and the clock that the server has chosen.
    private static func resolved(_ body: ControlValues, name: String?, _ setUp: TestSetUp) throws -> ControlValues {
        var fields = body.json.objectValue ?? [:]
        if let name { fields["name"] = .string(name) }
        if let clock = setUp.clock { fields["clock"] = clock }
        fields["clockIsDefault"] = .bool(setUp.clockIsDefault)
        return try ControlDocument.builtIn.call("PUT", "/test", validBody: .object(fields)).body
    }

    private static func faultNames(in world: ServedWorld) async -> [String] {
        await world.withTurn { $0.world.activeFaults.map(\.name) }
    }

    /// The warnings about a test's own seed. Nobody reads the log of a server that a package has started.
    private static func warningsOfSeed(in world: ServedWorld, replacing faults: [String]) async -> [String] {
        let kept = await faultNames(in: world)
        let dropped = faults.filter { !kept.contains($0) }.joined(separator: ", ")
        let warning =
            "a test with a seed of its own runs without these faults of the server's seed: \(dropped); "
            + "to have them in every test, list them in \(TestEnvironment.Variable.faults.name)"
        return await world.withTurn { $0.world.seededJobWarnings } + (dropped.isEmpty ? [] : [warning])
    }

    /// Makes the remaining calls of a set-up, and responds with what a package needs.
    private static func finish(
        _ setUp: TestSetUp, with calls: [ControlCall], faultsBeforeOwnSeed: [String]? = nil, in world: ServedWorld
    ) async -> HTTPResponse {
        do {
            let readLogin = try ControlDocument.builtIn.call("GET", "/login", validBody: nil)
            let response = await run(calls + [readLogin], in: world)
            guard response.status < 400, case .json(let login) = response.body else { return response }
            if !setUp.optionalFaults.isEmpty { await world.withTurn { $0.world.excuse(faults: setUp.optionalFaults) } }
            var texts = setUp.warnings
            if let faultsBeforeOwnSeed { texts += await warningsOfSeed(in: world, replacing: faultsBeforeOwnSeed) }
            let warnings = TestSummary.printableList(texts)
            return ControlResponse.json([
                "login": login, "settings": setUp.settings, "warnings": warnings,
                "rules": .array(setUp.strictMode.rules.filter { $0 != .standard }.map { .string($0.rawValue) }),
            ])
        } catch {
            return .control(error: error)
        }
    }

    /// Returns the first error response, or else the last response.
    private static func run(_ calls: [ControlCall], in world: ServedWorld) async -> HTTPResponse {
        var response = ControlResponse.done
        for call in calls where response.status < 400 {
            do { response = try await ControlTable.operation(of: call).run(call, in: world) } catch {
                return .control(error: error)
            }
        }
        return response
    }

    static func end(_ context: ServerCall) async -> HTTPResponse {
        let name = context.worlds.aliases.resolve(context.name)
        let keepsWorld = context.call.parameters.flag("keep")
        guard keepsWorld || name != .default else { return AdminProblem.defaultWorld.response }
        guard let world = context.worlds.find(name) else { return AdminProblem.unknownWorld(name.text).response }
        let hasPassed = context.headers["X-Mock-Outcome"] == "passed"
        let (quotaNotice, unused) = await world.withTurn {
            ($0.world.quotaNotice, UnusedNote.take(from: world, in: $0))
        }
        world.sweep.noteEnd(hasFailed: context.call.parameters.json["failed"]?.boolValue)
        if !keepsWorld { await context.worlds.close(name) }
        let report = (try? world.test.setUp())?.wantsReport == false ? nil : world.reports.own.report
        var body = report.flatMap { JSONReport($0).partial.objectValue } ?? [:]
        if hasPassed, !unused.isEmpty { body["unused"] = .array(unused.map(\.json)) }
        var response = body.isEmpty ? ControlResponse.done : ControlResponse.json(.object(body))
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
        let api = context.call.parameters.text("api").flatMap(APIName.init(rawValue:)) ?? .standard
        context.worlds.statistics.startReport(with: try LiveReport.emptyReport(of: api))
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
