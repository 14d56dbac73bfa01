import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import WireJSON

/// What a run remembers of its webhooks.
struct SweptWebhooks {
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

    var isAnyBeingHandled: Bool { !pending.isEmpty }

    fileprivate var pendingRuns: [Int] { pending.values.filter { !$0.isCopy }.compactMap { latestRuns[$0.cause.jobs] } }
}

/// What a test package says of its handler, as JSON in a header of the webhook's response.
private struct HandlerFacts: Decodable {
    /// Whether it only collects webhooks, as a sink does.
    var collects: Bool?
    var seesHeaders: Bool?
    var error: TestFailure?

    static func of(_ delivered: Delivered) -> HandlerFacts {
        let text = delivered.headers.first { $0.name.lowercased() == "x-mock-handler" }?.value
        return text.flatMap { try? JSON.parse(PercentEncoding.decoded($0[...])).decoded() } ?? HandlerFacts()
    }
}

extension SweepRun {
    mutating func willSend(_ delivery: Delivery, as input: WorldInput, in world: World) {
        webhooks.pending[input.id] = delivery
        if isSentEarly(delivery) { trace.chosenDelivery = Trace.ChosenDelivery(retryMax: world.retryMax(of: delivery)) }
        guard !delivery.isCopy, delivery.cause.attempt == 1, !delivery.cause.jobs.isEmpty else { return }
        let isTraced = delivery.isForHandler && trace.handlerRuns.count < Trace.limit
        webhooks.latestRuns[delivery.cause.jobs] = isTraced ? trace.handlerRuns.count : nil
        if isTraced { trace.handlerRuns.append(HandlerRun(isBeforeMidnight: world.isBeforeMidnight(delivery))) }
    }

    mutating func didSend(_ input: WorldInput, _ delivered: Delivered) {
        guard let delivery = webhooks.pending.removeValue(forKey: input.id), isSentEarly(delivery) else { return }
        trace.chosenDelivery?.wasAccepted = delivered.outcome.succeeded
    }

    private func isSentEarly(_ delivery: Delivery) -> Bool {
        stage.variant?.requestEvent == Variant.webhookEarly && !delivery.cause.faults.isEmpty
    }

    /// Marks the handler runs in progress, because a handler that meets an injected failure is right to fail.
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

    mutating func didComplete(_ completed: CompletedDelivery, in world: World) {
        let delivery = completed.delivery, outcome = completed.delivered.outcome
        guard !delivery.cause.jobs.isEmpty else { return }
        if delivery.cause.attempt == 1, trace.runs.count < Trace.limit {
            trace.runs.append(delivery.cause.runAt.milliseconds)
        }
        if stage.didSend(delivery) { webhooks.hiddenRows.insert(completed.id) }
        if stage.variant == .test(.deliveryFails) { followFailedDelivery(completed, in: world) }
        let handler = HandlerFacts.of(completed.delivered)
        if delivery.isForSink || handler.collects == true {
            trace.sinkWebhooks += 1
            return
        }
        if outcome.succeeded { trace.webhooks += 1 } else { trace.failedWebhooks += 1 }
        if outcome.succeeded, delivery.hasSecret, handler.seesHeaders != false { trace.hasSecret = true }
        trace.violation = violation(by: delivery, completed.delivered) ?? trace.violation
        if !delivery.isCopy { addAttempt(delivery, outcome, error: handler.error, in: world) }
    }

    private mutating func followFailedDelivery(_ completed: CompletedDelivery, in world: World) {
        let delivery = completed.delivery
        if webhooks.failed == nil, delivery.fault != nil {
            webhooks.failed = (delivery.cause.jobs, trace.stops.count)
            webhooks.hiddenRows.insert(completed.id)
            trace.chosenDelivery = Trace.ChosenDelivery(retryMax: world.retryMax(of: delivery))
        } else if let failed = webhooks.failed, failed.jobs == delivery.cause.jobs, delivery.cause.attempt > 1 {
            if failed.stops == trace.stops.count { trace.chosenDelivery?.wasRetriedAtOnce = true }
        }
    }

    private func violation(by delivery: Delivery, _ delivered: Delivered) -> String? {
        // A redirect to a login page ends with a 200 too, but for a GET.
        let outcome = delivered.outcome, keptMethod = delivered.redirects.allSatisfy { $0.method == delivery.method }
        return switch stage.variant {
        case .test(.wrongSecret)? where delivery.isCopy && outcome.succeeded && keptMethod:
            "the handler accepted a webhook with \(delivery.hasSecret ? "a wrong" : "no") secret (\(outcome))"
        case .test(.newField)? where delivery.isForHandler && !outcome.succeeded:
            "the handler refused the webhook (\(outcome))"
        default: nil
        }
    }

    private mutating func addAttempt(
        _ delivery: Delivery, _ outcome: DeliveryOutcome, error: TestFailure?, in world: World
    ) {
        guard let index = webhooks.latestRuns[delivery.cause.jobs] else { return }
        var run = trace.handlerRuns[index]
        run.attempts += 1
        run.outcome = outcome.description
        run.wasAccepted = outcome.succeeded
        if let error { run.errors.append(error) }
        let wasChanged = delivery.copies == .overlapping || stage.variant == .test(.newField)
        if wasChanged || !delivery.cause.faults.isEmpty { run.metInjectedFailure = true }
        run.isExhausted = !run.wasAccepted && !webhooks.isRunByHand && run.attempts > world.retryMax(of: delivery)
        trace.handlerRuns[index] = run
    }
}

extension Delivery {
    var hasSecret: Bool { headers.contains { $0.name == Self.secretHeader } }
}
