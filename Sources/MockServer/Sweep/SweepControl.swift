import MockCore
import OpenAPIContract
import SweepPlanner
import Synchronization
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// `/__admin/sweep`: the planner for front ends in other processes.
enum SweepControl {
    static func beginRun(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        let id = context.call.body.text("variant") ?? ""
        let variant = try checked { id.isEmpty ? nil : try Variant(id: id, .builtIn) }
        context.world.sweep.beginRun(variant, in: turn)
        return .response(ControlResponse.done)
    }

    static func progress(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        let count = context.world.sweep.run.withLock { $0?.applicationCalls ?? 0 }
        return .response(ControlResponse.json(["applicationCalls": .int(Int64(count))]))
    }

    static func endRun(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        .response(try response { context.world.sweep.endRun(in: turn) ?? Trace() })
    }

    static func plan(_ context: ServerCall) async -> HTTPResponse {
        await compute(context) { body in
            try FaultCatalogue.builtIn.validate(accepted: try body.decode("accept"))
            let budget = body.number("budget").map { Int($0) } ?? Plan.defaultBudget
            return Plan(try body.decode("passing"), all: body.flag("all"), budget: budget, .builtIn)
        }
    }

    static func judge(_ context: ServerCall) async -> HTTPResponse {
        await compute(context) { body in
            let variant = try Variant(id: body.text("variant") ?? "", .builtIn)
            return Trial(variant, passing: try body.decode("passing"), runs: try body.decode("runs"), .builtIn).step
        }
    }

    static func summarize(_ context: ServerCall) async -> HTTPResponse {
        await compute(context) { body in
            SweepSummary(
                try body.decode("tests"), acceptOption: body.text("acceptOption") ?? "--accept", all: body.flag("all"),
                .builtIn)
        }
    }

    /// Traces can be long, so this is no work for a connection's thread.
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

    /// What `work` throws is the caller's mistake.
    private static func checked<Value>(_ work: () throws -> Value) throws(ControlError) -> Value {
        do { return try work() } catch {
            let hint = error is SweepError ? "see docs/sweep.md" : "send traces and results as the server returned them"
            throw ControlError(status: 400, error: "\(error)", hint: hint)
        }
    }
}

extension ControlValues {
    fileprivate func decode<Value: Decodable>(_ name: String) throws -> Value {
        try JSONDecoder().decode(Value.self, from: Data((json[name] ?? []).serialized()))
    }
}
