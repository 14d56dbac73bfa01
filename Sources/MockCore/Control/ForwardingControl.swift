/// Handles `/forwarding`, which sends a world's webhooks to the application under test.
package enum ForwardingControl {
    package static func endForwarding(_ request: ControlRequest) -> HTTPResponse {
        request.world.shared.forwarding = nil
        return ControlResponse.done
    }

    package static func setForwarding(_ request: ControlRequest) throws -> HTTPResponse {
        let forwarding = try Forwarding(request.body)
        if forwarding.path != nil || forwarding.secret != nil {
            guard try request.access(request.world.hasSampleExecutor) else {
                throw ControlError(
                    status: 409, error: "this world has no executor \(Forwarding.executorID) for a path or a secret",
                    hint: "leave them out: other executors keep their own path and secret")
            }
        }
        request.world.shared.forwarding = forwarding
        return ControlResponse.done
    }
}
