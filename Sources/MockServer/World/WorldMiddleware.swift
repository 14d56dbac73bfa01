import MockCore

/// Runs before and after everything that a world handles. Unlike an observer it may change the world, so it runs first.
protocol WorldMiddleware: Sendable {
    func prepare(_ input: WorldInput, in turn: WorldTurn)
    func conclude(_ input: WorldInput, _ response: HTTPResponse, in turn: WorldTurn)
    /// Returns the webhook as it is to be sent.
    func prepare(_ delivery: Delivery, in turn: WorldTurn) -> Delivery
    /// Called when a reset has undone the middleware's changes.
    func restore(in turn: WorldTurn)
    func stop(in turn: WorldTurn)
}

/// Calls a world's middleware before its observers, so that a recording has the middleware's changes before the input
/// that they affect.
struct WorldHooks {
    let middleware: any WorldMiddleware
    let observers: [any WorldObserver]
    private var lastInputID = 0

    init(middleware: any WorldMiddleware, observers: [any WorldObserver]) {
        self.middleware = middleware
        self.observers = observers
    }

    mutating func begin(_ kind: WorldInput.Kind, in turn: WorldTurn) -> WorldInput {
        lastInputID += 1
        let input = WorldInput(id: lastInputID, kind: kind)
        middleware.prepare(input, in: turn)
        for each in observers { each.willHandle(input, in: turn.observed) }
        return input
    }

    func finish(_ input: WorldInput, _ response: consuming HTTPResponse, in turn: WorldTurn) -> HTTPResponse {
        middleware.conclude(input, response, in: turn)
        // Encoding here lets the recording, the request log and the socket share the bytes.
        if case .api = input.kind { response.encode() }
        for each in observers { each.didHandle(input, response, in: turn.observed) }
        return response
    }

    func didReset(in turn: WorldTurn) {
        middleware.restore(in: turn)
        for each in observers { each.didReset(in: turn.observed) }
    }

    func willStop(isDeleted: Bool, in turn: WorldTurn) {
        middleware.stop(in: turn)
        for each in observers { each.willStop(isDeleted: isDeleted, in: turn.observed) }
    }
}
