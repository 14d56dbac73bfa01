public import CivilTime
package import OpenAPIContract

extension World {
    /// Handles one request to any of the mocked APIs, chosen by its path.
    public func handle(_ call: HTTPRequest, wall: Instant) -> HandlerResult {
        tick(wall: wall)
        defer { engine.catchUp() }
        return withFaults(call) { api in notingDifferences { api.serve(call) } }
    }

    /// The response to a request whose wait has timed out.
    public func giveUp(_ call: HTTPRequest, after wait: Wait, wall: Instant) -> HTTPResponse {
        engine.clock.observe(wall)
        var meanwhile = wait.meanwhile
        meanwhile.operation = document.contract(serving: call.path).operation(of: call)
        guard case .response(let response) = withFaults(call, { _ in .response(meanwhile) }) else { return meanwhile }
        return response
    }

    /// The API's result, marked with the differences from the real server that the request met.
    private func notingDifferences(_ serve: () -> HandlerResult) -> HandlerResult {
        shared.differences.beginRequest()
        let result = serve()
        guard case .response(let response) = result else {
            // The request will be handled again, or a webhook has to be sent first.
            shared.differences.forgetRequest()
            return result
        }
        return .response(shared.differences.mark(response))
    }

    private func withFaults(_ call: HTTPRequest, _ respond: (any MockedAPI) -> HandlerResult) -> HandlerResult {
        let api = apis.first { call.path.hasPrefix($0.pathPrefix) } ?? scheduler0
        guard let contract = try? api.contract else { return respond(api) }
        let answer = engine.applyFaults(to: call, of: contract, refuse: api.errorResponse) { respond(api) }
        guard case .response(var response) = answer else { return answer }
        response.notes.at = engine.clock.latest
        return .response(response)
    }
}

extension APIDocument {
    /// The OpenAPI document of the API that serves `path`.
    package func contract(serving path: String) -> OpenAPIDocument {
        path.hasPrefix(FlaskAPScheduler.pathPrefix) ? (try? FlaskAPScheduler.document.get()) ?? contract : contract
    }
}
