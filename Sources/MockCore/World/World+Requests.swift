public import CivilTime
package import OpenAPIContract

extension World {
    /// Handles one request to any of the mocked APIs, chosen by its path.
    public func answer(_ call: HTTPRequest, wall: Instant) -> HandlerResult {
        tick(wall: wall)
        defer { engine.catchUp() }
        return withFaults(call) { $0.respond(to: call) }
    }

    /// The response to a request whose wait has timed out.
    public func answer(_ call: HTTPRequest, after wait: Wait, wall: Instant) -> HTTPResponse {
        engine.clock.observe(wall)
        var meanwhile = wait.meanwhile
        meanwhile.operation = document.contract(serving: call.path).operation(of: call)
        guard case .response(let response) = withFaults(call, { _ in .response(meanwhile) }) else { return meanwhile }
        return response
    }

    /// ``answer(_:wall:)`` followed by the contract check, for a path that begins with `/scheduler`.
    public func answerFlask(_ call: HTTPRequest, wall: Instant) -> HTTPResponse {
        guard case .response(let response) = answer(call, wall: wall) else { return .pageNotFound }
        return ContractCheck(document.contract(serving: call.path), isStrict: options.strictContract)(
            response, to: call)
    }

    private func withFaults(_ call: HTTPRequest, _ respond: (any MockedAPI) -> HandlerResult) -> HandlerResult {
        let api = apis.first { call.path.hasPrefix($0.pathPrefix) } ?? scheduler0
        guard let contract = try? api.contract else { return respond(api) }
        let answer = engine.answer(call, of: contract, refuse: api.errorResponse) { respond(api) }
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
