import CivilTime
import ContractReport
import MockCore
import SweepPlanner
import WireJSON

/// What a run remembers of its webhooks.
struct SweptWebhooks {
    fileprivate static let maximumNamedHandlers = 10

    /// The rows of the delivery log that the sweep has caused. The test does not see them.
    fileprivate(set) var hiddenRows: Set<Int64> = []
    /// Whether the test is running a job outside its schedule.
    var isRunByHand = false
    /// The webhooks that a receiver is handling, by the ID of their input.
    fileprivate var pending: [Int: Delivery] = [:]
    /// For each job, or group of jobs, the index of its latest run in `Trace.handlerRuns`.
    fileprivate var latestRuns: [[JSON]: Int] = [:]
    /// The delivery that the variant made fail, and the number of advances before it.
    fileprivate var failed: (jobs: [JSON], stops: Int)?
    fileprivate var copies = CopyCheck()

    var isAnyBeingHandled: Bool { !pending.isEmpty }

    fileprivate var pendingRuns: [Int] {
        pending.values.filter { !$0.purpose.isCopy }.compactMap { latestRuns[$0.cause.jobs] }
    }
}

extension SweepRun {
    mutating func willSend(_ delivery: Delivery, as input: WorldInput, in world: ObservedWorld) {
        webhooks.pending[input.id] = delivery
        if isSentEarly(delivery) {
            trace.chosenDelivery = Trace.ChosenDelivery(retryMax: retryMax(of: delivery, in: world))
        }
        guard !delivery.purpose.isCopy, delivery.cause.attempt == 1, !delivery.cause.jobs.isEmpty else { return }
        let isTraced = delivery.receiver.isHandler && trace.handlerRuns.count < Trace.limit
        webhooks.latestRuns[delivery.cause.jobs] = isTraced ? trace.handlerRuns.count : nil
        guard isTraced else { return }
        let isBeforeMidnight = trace.notingError { try world.isBeforeMidnight(delivery) }
        trace.handlerRuns.append(HandlerRun(isBeforeMidnight: isBeforeMidnight == true))
    }

    private mutating func retryMax(of delivery: Delivery, in world: ObservedWorld) -> Int64 {
        trace.notingError { try world.retryMax(of: delivery) } ?? 0
    }

    mutating func didSend(_ input: WorldInput, _ delivered: Delivered) {
        if HandlerFacts.of(delivered).hasThreadConflict { trace.hasThreadConflict = true }
        guard let delivery = webhooks.pending.removeValue(forKey: input.id), isSentEarly(delivery) else { return }
        trace.chosenDelivery?.wasAccepted = delivered.outcome.succeeded
    }

    private func isSentEarly(_ delivery: Delivery) -> Bool {
        stage.variant?.requestEvent == Variant.webhookEarly && !delivery.cause.faults.isEmpty
    }

    /// Marks the handler runs in progress, because a handler is right to fail when it encounters an injected failure.
    mutating func noteInjectedFailure() {
        for index in webhooks.pendingRuns { trace.handlerRuns[index].metInjectedFailure = true }
    }

    /// Notes a declared dependency, and a handler's call of it. Returns whether that call is to fail.
    mutating func noteDependency(_ name: String, caller: String?) -> Bool {
        if !trace.dependencies.contains(name), trace.dependencies.count < Trace.limit {
            trace.dependencies.append(name)
        }
        guard let caller, let index = webhooks.pendingRuns.max() else { return false }
        let fails = stage.fails(dependency: name, at: caller)
        if fails { noteInjectedFailure() }
        trace.handlerRuns[index].dependencyCalls.append(.init(name: name, caller: caller, isFaulted: fails))
        return fails
    }

    mutating func didComplete(_ completed: CompletedDelivery, in world: ObservedWorld) {
        let delivery = completed.delivery
        let outcome = completed.delivered.outcome
        guard !delivery.cause.jobs.isEmpty else { return }
        if delivery.cause.attempt == 1, trace.runs.count < Trace.limit {
            trace.runs.append(delivery.cause.runAt.milliseconds)
        }
        if stage.didSend(delivery) { webhooks.hiddenRows.insert(completed.id) }
        if stage.variant == .test(.deliveryFails) { followFailedDelivery(completed, in: world) }
        let response = CopyCheck.Response(completed)
        let handler = response.handler
        if delivery.isForSink || handler.collects == true {
            trace.sinkWebhooks += 1
            return
        }
        if outcome.succeeded { trace.webhooks += 1 } else { trace.failedWebhooks += 1 }
        if outcome.succeeded, delivery.hasSecret, handler.seesHeaders != false { trace.hasSecret = true }
        if delivery.receiver != .handlerInTest { trace.hasURLTarget = true }
        if stage.variant == .test(.newField), delivery.receiver.isHandler, !outcome.succeeded {
            trace.violation = "the handler refused the webhook (\(outcome))"
        }
        webhooks.copies.note(response, to: delivery, under: stage.variant, in: &trace)
        if !delivery.purpose.isCopy { addAttempt(delivery, response, in: world) }
        noteHandler(of: delivery, response)
    }

    /// Remembers the handlers that a result may be about: those that failed, or got a webhook that the variant changed.
    private mutating func noteHandler(of delivery: Delivery, _ response: CopyCheck.Response) {
        let isAffected = delivery.purpose.isCopy || !delivery.cause.faults.isEmpty || !response.outcome.succeeded
        guard isAffected, delivery.fault?.end == nil, trace.handlers.count < SweptWebhooks.maximumNamedHandlers else {
            return
        }
        let name = response.handler.location ?? SecretMask.masked(text: delivery.route)
        if !trace.handlers.contains(name) { trace.handlers.append(name) }
    }

    private mutating func followFailedDelivery(_ completed: CompletedDelivery, in world: ObservedWorld) {
        let delivery = completed.delivery
        if webhooks.failed == nil, delivery.fault != nil {
            webhooks.failed = (delivery.cause.jobs, trace.stops.count)
            webhooks.hiddenRows.insert(completed.id)
            trace.chosenDelivery = Trace.ChosenDelivery(retryMax: retryMax(of: delivery, in: world))
        } else if let failed = webhooks.failed, failed.jobs == delivery.cause.jobs, delivery.cause.attempt > 1 {
            if failed.stops == trace.stops.count { trace.chosenDelivery?.wasRetriedAtOnce = true }
        }
    }

    private mutating func addAttempt(_ delivery: Delivery, _ response: CopyCheck.Response, in world: ObservedWorld) {
        guard let index = webhooks.latestRuns[delivery.cause.jobs] else { return }
        var run = trace.handlerRuns[index]
        run.attempts += 1
        run.outcome = response.outcome.description
        run.status = response.status
        run.wasAccepted = response.outcome.succeeded
        if let error = response.error { run.errors.append(error) }
        let wasChanged = delivery.copies == .overlapping || stage.variant == .test(.newField)
        if wasChanged || !delivery.cause.faults.isEmpty { run.metInjectedFailure = true }
        run.isExhausted = !run.wasAccepted && !webhooks.isRunByHand && run.attempts > retryMax(of: delivery, in: world)
        trace.handlerRuns[index] = run
    }
}

extension Delivery {
    var hasSecret: Bool { headers.contains { $0.name == Self.secretHeader } }
}
