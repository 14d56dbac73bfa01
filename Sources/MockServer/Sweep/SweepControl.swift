import MockCore
import OpenAPIContract
import SweepPlanner
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// `/__admin/sweep`: the planner for front ends in other processes.
extension WorldActor {
    /// Nil for all other control calls.
    func sweepControl(_ call: ControlCall) -> HTTPResponse? {
        func field<Value: Decodable>(_ name: String) throws -> Value {
            try JSONDecoder().decode(Value.self, from: Data((call.body.json[name] ?? []).serialized()))
        }
        func respond(_ value: some Encodable) throws -> HTTPResponse {
            let encoder = JSONEncoder()
            encoder.outputFormatting = .sortedKeys
            return ControlResponse.json(try JSON.parse(Array(try encoder.encode(value))))
        }
        do {
            switch call.operation.id {
            case "beginSweepRun":
                let id = call.body.text("variant") ?? ""
                beginWatch(id.isEmpty ? nil : try Variant(id: id, .builtIn))
                return ControlResponse.done
            case "endSweepRun": return try respond(endWatch() ?? Trace())
            case "planSweep":
                try FaultCatalogue.builtIn.validate(accepted: try field("accept"))
                let budget = call.body.number("budget").map { Int($0) } ?? Plan.defaultBudget
                return try respond(Plan(try field("passing"), all: call.body.flag("all"), budget: budget, .builtIn))
            case "judgeSweepVariant":
                let variant = try Variant(id: call.body.text("variant") ?? "", .builtIn)
                return try respond(
                    Trial(variant, passing: try field("passing"), runs: try field("runs"), .builtIn).step)
            case "summarizeSweep":
                let option = call.body.text("acceptOption") ?? "--accept"
                return try respond(SweepSummary(try field("tests"), acceptOption: option, .builtIn))
            default: return nil
            }
        } catch {
            let hint = error is SweepError ? "see docs/sweep.md" : "send traces and results as the server returned them"
            return ControlError(status: 400, error: "\(error)", hint: hint).response
        }
    }
}
