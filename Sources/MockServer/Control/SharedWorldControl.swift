import ContractReport
import MockCore
import WireJSON

/// The control calls for worlds, and names of worlds, that outlive one test.
enum SharedWorldControl {
    static func takeReports(_ context: ServerCall) throws -> HTTPResponse {
        var worlds: [WorldName?] = []
        for text in context.call.body.json["worlds"]?.arrayValue?.compactMap(\.stringValue) ?? [] {
            guard let name = WorldName(text) else { return AdminProblem.badWorldName(text).response }
            worlds.append(name)
        }
        let options = context.call.body.json["options"] ?? [:]
        let environment = try TestEnvironment(context.call.body)
        let strictMode = try StrictMode(options: options, environment)
        var reports = try context.worlds.statistics.unclaimed.take(
            context.call.body.has("worlds") ? worlds : [nil], checking: environment.api)
        let named = worlds.compactMap { $0.flatMap(context.worlds.find) }
        for world in context.call.body.has("worlds") ? named : context.worlds.loaded { world.reports.endSharedTest() }
        let failures = reports.flatMap { strictMode.failures(in: $0) }
        if !failures.isEmpty, !context.call.body.flag("expectsFailure") {
            context.worlds.statistics.liveReport.add(failures: failures)
            reports[0].add(strictFailures: failures.map(\.finding.strictFailure))
        }
        return ControlResponse.json([
            "reports": .array(reports.map { JSONReport($0).partial }),
            "findings": .array(failures.map(\.json)),
            "warnings": TestSummary.printableList(environment.warnings),
        ])
    }

    static func setAlias(_ context: ServerCall) async throws -> HTTPResponse {
        let alias = try alias(context)
        _ = try await context.worlds.open(context.name)
        context.worlds.aliases.set(alias, of: context.name)
        return ControlResponse.done
    }

    static func removeAlias(_ context: ServerCall) throws -> HTTPResponse {
        context.worlds.aliases.set(try alias(context), of: nil)
        return ControlResponse.done
    }

    private static func alias(_ context: ServerCall) throws(ControlError) -> WorldName {
        let text = context.call.parameters.text("name") ?? ""
        guard let name = WorldName(text), name != .default else {
            throw ControlError(
                status: 400, error: "\"\(text)\" cannot be an alias", hint: "use any name of a world but default")
        }
        return name
    }
}
