import CivilTime
import OpenAPIContract
import WireJSON

/// Another response in place of the right one: nothing of the request is carried out.
struct FaultInstead: FaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation]

    /// Words and a status in the form in which an API refuses.
    typealias ErrorResponse = (_ words: String, _ status: Int) -> HTTPResponse

    let response: @Sendable (ErrorResponse) -> HTTPResponse
}

/// The request is carried out; its response leaves otherwise.
struct FaultOnTheWay: FaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation]

    /// `chance` is from 0 up to 1.
    let change: @Sendable (_ response: inout HTTPResponse, _ chance: Double) -> Void

    init(_ change: @escaping @Sendable (_ response: inout HTTPResponse, _ chance: Double) -> Void) {
        self.change = change
    }

    init(_ wireFault: WireFault) { change = { response, _ in response.wireFault = wireFault } }
}

extension HTTPRequest {
    /// What a fault may be narrowed down to: the path is the one after `/api/v1`.
    func faultSubject(_ operation: OpenAPIContract.Operation?) -> FaultSubject {
        [
            .method: [.string(method)], .path: [.string(apiPath)],
            .operation: operation.map { [.string($0.id)] } ?? [],
        ]
    }
}

extension Engine {
    /// Handles a request with the faults that a test has put in its way.
    func applyFaults(
        to call: HTTPRequest, of document: OpenAPIDocument, refuse: FaultInstead.ErrorResponse,
        _ ask: () -> HandlerResult
    ) -> HandlerResult {
        guard !faults.isEmpty else { return ask() }
        let before = faults
        faults.forgetMet()
        let namesOperation = faults.active.contains { $0.rule.place[.operation] != nil }
        let subject = call.faultSubject(namesOperation ? document.operation(of: call) : nil)
        if let met = meet(FaultInstead.self, subject) {
            var response = met.effect.response(refuse)
            response.operation = document.operation(of: call)
            response.notes.isBeyondTheDocument = true
            return .response(changed(response, subject, met: faults.met))
        }
        switch ask() {
        case .response(let response): return .response(changed(response, subject, met: faults.met))
        case .webhook(let webhook):
            // Other faults may be on when the call has ended.
            let met = faults.met, began = generation, subject = call.faultSubject(document.operation(of: call))
            return .webhook(
                PendingWebhook(delivery: webhook.delivery) { engine, result in
                    let response = try webhook.finish(engine, result)
                    return engine.generation == began ? engine.changed(response, subject, met: met) : response
                })
        case let answer:
            // It will be asked again, and met again then.
            faults = before
            return answer
        }
    }

    /// The response as it leaves, marked with the faults that it has met and those that it meets now.
    private func changed(_ response: HTTPResponse, _ subject: FaultSubject, met earlier: [String]) -> HTTPResponse {
        var response = response
        let last = faults.meetAll(FaultOnTheWay.self, at: clock.now, subject)
        for met in last { met.effect.change(&response, met.chance) }
        guard !earlier.isEmpty || !last.isEmpty else { return response }
        let names = (earlier + last.map(\.name)).joined(separator: ", ")
        response.notes.fault = names
        response.headers.append(("X-Mock-Fault", names))
        return response
    }
}

extension OpenAPIDocument {
    /// What a call asks for; nil for a path or a method that the document does not have.
    func operation(of call: HTTPRequest) -> OpenAPIContract.Operation? {
        let method = call.method == "HEAD" ? "GET" : call.method
        guard case .operation(let operation, _) = match(method: method, path: call.path) else { return nil }
        return operation
    }
}
