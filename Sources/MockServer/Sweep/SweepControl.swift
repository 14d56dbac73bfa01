import MockCore
import OpenAPIContract
import Scheduler0MockSecrets
import SweepPlanner
import Synchronization
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The operations under `/__admin/sweep`, which let test runners in other processes use the sweep's planner.
enum SweepControl {
    static func beginRun(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        let id = context.call.body.text("variant") ?? ""
        let variant = try checked { id.isEmpty ? nil : try Variant(id: id, .builtIn) }
        context.world.sweep.beginRun(variant, in: turn)
        context.world.sweep.allow(context.call.body.json["hosts"].map(Hosts.init))
        return .response(ControlResponse.done)
    }

    static func progress(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        context.world.sweep.joinSession(in: turn)
        let (count, variant) = context.world.sweep.run.withLock { ($0?.applicationCalls ?? 0, $0?.stage.variant) }
        let overlaps = variant == .test(.webhookOverlap)
        return .response(ControlResponse.json(["applicationCalls": .int(Int64(count)), "overlaps": .bool(overlaps)]))
    }

    static func noteFailure(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        guard context.call.body.has("kind") || context.call.body.has("types") else {
            throw ControlError(
                status: 400, error: "a failure needs either kind or types",
                hint: #"for example {"kind": "test", "message": "no job"}"#)
        }
        let failure: TestFailure = try checked { try context.call.body.json.decoded() }
        context.world.sweep.run.withLock { $0?.noteFailure(failure, in: turn) }
        return .response(ControlResponse.done)
    }

    static func noteFailedSelfCheck(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        context.world.sweep.note(try checked { try context.call.body.json.decoded() })
        return .response(ControlResponse.done)
    }

    static func noteDependency(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        let body = context.call.body
        // The name becomes part of a variant's ID, and of a list of causes.
        let name = String((body.text("name") ?? "").map { $0.isLetter || $0.isNumber || "._".contains($0) ? $0 : "-" })
        let fails = context.world.sweep.run.withLock { $0?.noteDependency(name, caller: body.text("caller")) }
        return .response(ControlResponse.json(["fails": .bool(fails == true)]))
    }

    static func endRun(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        .response(try response { context.world.sweep.endRun(in: turn) ?? Trace() })
    }

    static func plan(_ context: ServerCall) async -> HTTPResponse {
        await compute(context) { body in
            let skip = body.json.strings("skip")
            try FaultCatalogue.builtIn.validate(accepted: body.json.strings("accept"), skipped: skip)
            let budget = body.number("budget").map { Int($0) } ?? Plan.defaultBudget
            return Plan(
                try body.decode("passing"), all: body.flag("all"), budget: budget, skipping: Causes(skip), .builtIn)
        }
    }

    static func judge(_ context: ServerCall) async -> HTTPResponse {
        await compute(context) { body in
            let variant = try Variant(id: body.text("variant") ?? "", .builtIn)
            return Trial(
                variant, passing: try body.decode("passing"), runs: try body.decode("runs"),
                earlier: try body.decode("earlier"), skipping: Causes(body.json.strings("skip")), .builtIn
            ).step
        }
    }

    static func findSecrets(_ context: ServerCall) async -> HTTPResponse {
        await compute(context) { body in
            let options = (body.json["options"]?.arrayValue ?? []).map {
                ($0.arrayValue ?? []).compactMap(\.stringValue)
            }
            return ["secret": options.map(SecretName.mayBeIn(option:))]
        }
    }

    static func summarize(_ context: ServerCall) async -> HTTPResponse {
        await compute(context) { body in
            let style = SummaryStyle(
                acceptOption: body.text("acceptOption") ?? "--accept", isVerbose: body.flag("verbose"),
                width: body.number("width").map { Int($0) }, notes: body.json.strings("notes"))
            return SweepSummary(try body.decode("tests"), style: style, all: body.flag("all"), .builtIn)
        }
    }

    /// Runs `work` off the connection's thread, because traces can be long.
    private static func compute(
        _ context: ServerCall, _ work: @Sendable (ControlValues) throws -> any Encodable
    ) async -> HTTPResponse {
        await LongWork.run {
            do { return try response { try work(context.call.body) } } catch { return .control(error: error) }
        }
    }

    private static func response(_ value: () throws -> any Encodable) throws -> HTTPResponse {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        let result = try checked(value)
        return ControlResponse.json(try JSON.parse(Array(try encoder.encode(result))))
    }

    /// Turns any error of `work` into a 400, because it comes from the client's input.
    private static func checked<Value>(_ work: () throws -> Value) throws(ControlError) -> Value {
        do { return try work() } catch {
            let hint =
                error is SweepError
                ? "see docs/reference/sweep.md" : "send traces and results as the server returned them"
            throw ControlError(status: 400, error: "\(error)", hint: hint)
        }
    }
}

extension ControlValues {
    fileprivate func decode<Value: Decodable>(_ name: String) throws -> Value {
        try (json[name] ?? []).checkNumbers(field: name)
        return try (json[name] ?? []).decoded()
    }
}

extension JSON {
    func decoded<Value: Decodable>() throws -> Value { try JSONDecoder().decode(Value.self, from: Data(serialized())) }

    /// Rejects numbers that are out of range. The planner adds and subtracts them, and an overflow would crash the
    /// server.
    fileprivate func checkNumbers(field: String) throws(SweepError) {
        if CallStack.isLow { return try CallStack.extended { () throws(SweepError) in try checkNumbers(field: field) } }
        for element in arrayValue ?? [] { try element.checkNumbers(field: field) }
        for (key, value) in objectValue ?? [:] { try value.checkNumbers(field: key) }
        guard let number = doubleValue, !["exitCode", "retryMax", "status"].contains(field) else { return }
        let isTime = ["start", "stops", "runs", "next", "failsFrom"].contains(field)
        guard !(isTime ? -6.3e13...2.6e14 : 0...Double(UInt32.max)).contains(number) else { return }
        let expected = isTime ? "milliseconds since 1970 within the years 1 to 9999" : "0 to \(UInt32.max)"
        throw SweepError("\(field) is \(text); expected \(expected)")
    }
}
