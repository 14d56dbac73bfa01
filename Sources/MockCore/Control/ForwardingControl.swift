/// Sends a world's webhooks to the application under test: `/forwarding`.
enum ForwardingControl {
    static let handlers: [String: ControlHandler] = [
        "setForwarding": forward,
        "endForwarding": { request in
            request.world.shared.forwarding = nil
            return ControlResponse.done
        },
    ]

    private static func forward(_ request: ControlRequest) throws -> HTTPResponse {
        let forwarding = try Forwarding(request.body)
        if forwarding.path != nil || forwarding.secret != nil {
            let query = "SELECT COUNT(*) FROM executors WHERE id = ?"
            guard try request.access({ db in try db.count(query, [Forwarding.executorID]) }) > 0 else {
                throw ControlError(
                    status: 409, error: "this world has no executor \(Forwarding.executorID) for a path or a secret",
                    hint: "leave them out: other executors keep their own path and secret")
            }
        }
        request.world.shared.forwarding = forwarding
        return ControlResponse.done
    }
}
