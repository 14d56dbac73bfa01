import MockCore
import OpenAPIContract

/// The calls of one world that move its clock, one after the other. Lives inside the world's actor.
struct AdvanceQueue {
    fileprivate typealias Number = Int

    fileprivate var count = 0
    fileprivate var current: Number?
    fileprivate var turns: [CheckedContinuation<Void, Never>] = []
    fileprivate var completion: CheckedContinuation<Void, Never>?
    /// Those that are to end where they stand.
    fileprivate var ended: Set<Number> = []
    /// Who has ended the current one, and waits to hear how far it came.
    fileprivate var enders: [CheckedContinuation<HTTPResponse, Never>] = []

    /// To be called when a delivery may have completed, and when nobody is to wait for it any longer.
    mutating func deliveryCompleted() {
        completion?.resume()
        completion = nil
    }
}

extension WorldActor {
    /// Carries out a control call that moves the clock, or needs it to stand.
    func moveClock(_ call: ControlCall) async -> HTTPResponse {
        let generation = world.generation
        return await inTurn { world, number in
            guard world.world.generation == generation else { return ControlError.superseded.response }
            let answer = world.controlNow(call)
            if case .advance = answer { return await world.finishAdvance(number) }
            let response = await world.response { answer }
            guard call.operation.id == "setClock", response.status < 400 else { return response }
            // Set forward, the clock has passed runs: their webhooks complete before the response, as after an advance.
            await world.awaitDeliveries(for: number)
            return ControlResponse.json(world.world.clockOverview)
        }
    }

    /// Ends the move of the clock under way between two instants; answers as it does, with how far it came. Deliveries on
    /// their way complete later, and the next move waits for them.
    func endAdvance() async -> HTTPResponse {
        guard let current = advances.current else { return AdminProblem.noAdvance.response }
        return await withCheckedContinuation { ender in
            advances.enders.append(ender)
            end(current)
        }
    }

    private func end(_ number: AdvanceQueue.Number) {
        advances.ended.insert(number)
        advances.deliveryCompleted()
    }

    /// Lets calls that move the clock follow each other, none before the deliveries of the instant have completed.
    ///
    /// Other calls are answered meanwhile. The task is one of its own, apart from the threads that serve connections.
    private func inTurn(
        _ move: @escaping @Sendable (isolated WorldActor, AdvanceQueue.Number) async -> HTTPResponse
    ) async -> HTTPResponse {
        advances.count += 1
        let number = advances.count
        // Whoever sets up a test has chosen a thread that suits its seed.
        let staysHere = world.awaitsSeed
        return await withTaskCancellationHandler {
            if staysHere { return await take(number, move) }
            return await Task(executorPreference: LongWork.threads) { await self.take(number, move) }.value
        } onCancel: {
            Task { await self.end(number) }
        }
    }

    private func take(
        _ number: AdvanceQueue.Number,
        _ move: @Sendable (isolated WorldActor, AdvanceQueue.Number) async -> HTTPResponse
    ) async -> HTTPResponse {
        while advances.current != nil { await withCheckedContinuation { advances.turns.append($0) } }
        advances.current = number
        await awaitDeliveries(for: number)
        let response = if let end { end.response } else { await move(self, number) }
        finish(number, response)
        return response
    }

    private func finish(_ number: AdvanceQueue.Number, _ response: HTTPResponse) {
        for ender in advances.enders { ender.resume(returning: response) }
        advances.enders = []
        advances.ended.remove(number)
        advances.current = nil
        if !advances.turns.isEmpty { advances.turns.removeFirst().resume() }
    }

    private func awaitDeliveries(for number: AdvanceQueue.Number) async {
        while world.standsForDeliveries, !isStopped, !advances.ended.contains(number) {
            await withCheckedContinuation { advances.completion = $0 }
        }
    }

    /// Moves a frozen clock: the world runs up to the next instant that has to wait for deliveries, these are carried
    /// out, and so on until all has settled, or until the client goes away or ``endAdvance()`` is called.
    private func finishAdvance(_ number: AdvanceQueue.Number) async -> HTTPResponse {
        while end == nil {
            if advances.ended.contains(number) { return world.endAdvance() }
            let step = world.stepAdvance()
            worldChanged()
            switch step {
            case .more: await Task.yield()
            case .pause(let pause): try? await Task.sleep(for: pause.duration)
            case .deliveries: await awaitDeliveries(for: number)
            case .finished(let response): return response
            }
        }
        return end?.response ?? world.endAdvance()
    }
}
