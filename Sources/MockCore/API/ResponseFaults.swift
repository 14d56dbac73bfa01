import CivilTime
import OpenAPIContract
import WireJSON

/// A fault that returns its own response, so that the request is not processed.
struct ReplacedResponseFault: FaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation]

    /// Builds an error response in the format of the requested API.
    typealias ErrorResponse = (_ message: String, _ status: Int) -> HTTPResponse

    /// The OpenAPI document's example of a status of the requested operation, if it has one.
    typealias Example = (_ status: Int) -> JSON?

    let response: @Sendable (ErrorResponse, Example) -> HTTPResponse
}

/// A fault that lets the request be processed, and then delays or damages the sending of the response.
struct ResponseSendingFault: FaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation]

    /// `chance` is a seeded random number in `0..<1`.
    let change: @Sendable (_ response: inout HTTPResponse, _ chance: Double) -> Void

    init(_ change: @escaping @Sendable (_ response: inout HTTPResponse, _ chance: Double) -> Void) {
        self.change = change
    }

    init(_ wireFault: WireFault) { change = { response, _ in response.wireFault = wireFault } }
}

extension HTTPRequest {
    /// The values that a fault's `where` filter is matched against. The path is without `/api/v1`.
    func faultSubject(_ operation: OpenAPIContract.Operation?, isSpared: Bool = false) -> FaultSubject {
        [
            .method: [.string(method)] + (isSpared ? [FaultRule.namedOnly] : []), .path: [.string(apiPath)],
            .operation: operation.map { [.string($0.id)] } ?? [],
        ]
    }
}

extension Engine {
    /// Handles a request by calling `ask`, unless a fault replaces the response, and applies the matching faults.
    ///
    /// - Parameter isSpared: Only the faults whose `where` names the request's method may apply.
    func applyFaults(
        to request: APIRequest, isSpared: Bool, refuse: ReplacedResponseFault.ErrorResponse,
        example: ReplacedResponseFault.Example, _ ask: () -> HandlerResult
    ) -> HandlerResult {
        guard !faults.isEmpty else { return ask() }
        let before = faults
        faults.forgetTriggered()
        let operation = request.operation
        let subject = request.call.faultSubject(operation, isSpared: isSpared)
        note(.request, "\(request.call.method) \(request.call.apiPath)", subject)
        if let triggered = triggerFault(ReplacedResponseFault.self, subject) {
            var response = triggered.effect.response(refuse, example)
            response.operation = operation
            response.notes.isBeyondTheDocument = true
            return .response(changed(response, subject, triggered: faults.triggered))
        }
        switch ask() {
        case .response(let response): return .response(changed(response, subject, triggered: faults.triggered))
        case .webhook(var webhook):
            // These values are captured now, because the faults may change while the webhook is in flight.
            let triggered = faults.triggered
            let began = generation
            webhook.finish = { [finish = webhook.finish] engine, result in
                var response = try finish(engine, result)
                response.operation = operation
                return engine.generation == began
                    ? engine.changed(response, subject, triggered: triggered) : response
            }
            return .webhook(webhook)
        case let answer:
            // The request will be handled again, and must not count twice against a fault.
            faults = before
            return answer
        }
    }

    /// Applies the faults that change the body or its sending, and names them and the `earlier` ones in `X-Mock-Fault`.
    private func changed(_ response: HTTPResponse, _ subject: FaultSubject, triggered earlier: [String]) -> HTTPResponse
    {
        var response = response
        var earlier = earlier
        if let schema = NewerResponseFault.schema(of: response) {
            for triggered in faults.triggerAll(NewerResponseFault.self, at: clock.now, subject) {
                triggered.effect.change(&response, schema)
                earlier.append(triggered.name)
            }
        }
        let last = faults.triggerAll(ResponseSendingFault.self, at: clock.now, subject)
        for triggered in last { triggered.effect.change(&response, triggered.chance) }
        guard !earlier.isEmpty || !last.isEmpty else { return response }
        let names = (earlier + last.map(\.name)).joined(separator: ", ")
        response.notes.fault = names
        response.headers.append(("X-Mock-Fault", names))
        return response
    }
}

extension OpenAPIDocument {
    /// The request's operation, or nil for an unknown path or method. HEAD counts as GET.
    func operation(of call: HTTPRequest) -> OpenAPIContract.Operation? {
        let method = call.method == "HEAD" ? "GET" : call.method
        guard case .operation(let operation, _) = match(method: method, path: call.path) else { return nil }
        return operation
    }
}
