import ContractReport
import MockCore
import WireJSON

/// `GET /resources`: the core's list, with the executors' URLs and commands masked as in the logs.
enum ResourceList {
    static func list(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        let result = turn.world.control(context.call, by: ResourceControl.listResources, wall: turn.wall)
        guard case .response(let response) = result, case .json(.object(var lists)) = response.body,
            var executors = lists["executors"]?.objectValue
        else { return result }
        executors["rows"] = .array((executors["rows"]?.arrayValue ?? []).map(masked))
        lists["executors"] = .object(executors)
        return .response(ControlResponse.json(.object(lists)))
    }

    private static func masked(_ executor: JSON) -> JSON {
        guard var fields = executor.objectValue else { return executor }
        for name in ["webhookUrl", "cloudResourceUrl"] {
            fields[name] = .string(SecretMask.masked(url: executor[name]?.stringValue ?? ""))
        }
        fields["command"] = .string(SecretMask.masked(text: executor["command"]?.stringValue ?? ""))
        return .object(fields)
    }
}
