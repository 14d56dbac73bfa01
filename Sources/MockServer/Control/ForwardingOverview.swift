import ContractReport
import MockCore
import WireJSON

/// `GET /forwarding`: where webhooks go in place of their executors' URLs, masked as in the logs.
enum ForwardingOverview {
    static func show(_ context: WorldCall, _ turn: WorldTurn) throws -> HandlerResult {
        func masked(_ url: String) -> JSON { .string(SecretMask.masked(url: url)) }
        let targets = try turn.world.webhookTargets(ofExecutor: context.parameters.number("executor"))
        let executors = targets.filter { $0.receiver != .executor }.map { target -> JSON in
            ["id": target.cause.executorID.map(JSON.int) ?? .null, "url": masked(target.url)]
        }
        let base: JSON = turn.world.forwardingBase.map(masked) ?? .null
        return .response(ControlResponse.json(["to": base, "executors": .array(executors)]))
    }
}
