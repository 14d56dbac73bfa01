import CivilTime
import OpenAPIContract
import WireJSON

/// Another answer in place of the right one: nothing of the request is carried out.
struct FaultInstead: FaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation]

    /// Words and a status in the form in which an API refuses.
    typealias Refusal = (_ words: String, _ status: Int) -> Reply

    let reply: @Sendable (Refusal) -> Reply
}

/// The request is carried out; its answer leaves otherwise.
struct FaultOnTheWay: FaultEffect {
    static let conditions: [FaultCondition] = [.method, .path, .operation]

    /// `chance` is from 0 up to 1.
    let change: @Sendable (_ reply: inout Reply, _ chance: Double) -> Void

    init(_ change: @escaping @Sendable (_ reply: inout Reply, _ chance: Double) -> Void) { self.change = change }

    init(_ manner: Manner) { change = { reply, _ in reply.manner = manner } }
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
    /// Answers a call with the faults that a test has put in its way.
    func answer(
        _ call: HTTPRequest, of document: OpenAPIDocument, refuse: FaultInstead.Refusal, _ ask: () -> Answer
    ) -> Answer {
        guard !faults.isEmpty else { return ask() }
        let before = faults
        faults.forgetMet()
        let namesOperation = faults.active.contains { $0.rule.place[.operation] != nil }
        let subject = call.faultSubject(namesOperation ? document.operation(of: call) : nil)
        if let met = meet(FaultInstead.self, subject) {
            var reply = met.effect.reply(refuse)
            reply.operation = document.operation(of: call)
            reply.notes.isBeyondTheDocument = true
            return .reply(changed(reply, subject, met: faults.met))
        }
        switch ask() {
        case .reply(let reply): return .reply(changed(reply, subject, met: faults.met))
        case .webhook(let webhook):
            // Other faults may be on when the call has ended.
            let met = faults.met, began = generation, subject = call.faultSubject(document.operation(of: call))
            return .webhook(
                PendingWebhook(delivery: webhook.delivery) { engine, result in
                    let reply = try webhook.finish(engine, result)
                    return engine.generation == began ? engine.changed(reply, subject, met: met) : reply
                })
        case let answer:
            // It will be asked again, and met again then.
            faults = before
            return answer
        }
    }

    /// The answer as it leaves, marked with the faults that it has met and those that it meets now.
    private func changed(_ reply: Reply, _ subject: FaultSubject, met earlier: [String]) -> Reply {
        var reply = reply
        let last = faults.meetAll(FaultOnTheWay.self, at: clock.now, subject)
        for met in last { met.effect.change(&reply, met.chance) }
        guard !earlier.isEmpty || !last.isEmpty else { return reply }
        let names = (earlier + last.map(\.name)).joined(separator: ", ")
        reply.notes.fault = names
        reply.headers.append(("X-Mock-Fault", names))
        return reply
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
