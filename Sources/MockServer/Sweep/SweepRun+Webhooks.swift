import CivilTime
import MockCore
import SweepPlanner
import WireJSON

/// What a run remembers of its webhooks.
struct SweptWebhooks {
    /// The rows of the delivery log that the sweep has caused. The test does not see them.
    var hiddenRows: Set<Int64> = []
    /// Those that a receiver is handling.
    var inHandler = 0
    /// The webhook that was sent early. It stands in for the job's first delivery.
    var early: (jobs: [JSON], outcome: Task<Delivered, Never>)?
    /// The jobs or URLs that have had the variant's copy.
    fileprivate var copied: Set<JSON> = []
    /// The delivery that the variant made fail, and the number of advances before it.
    fileprivate var failed: (jobs: [JSON], stops: Int)?
}

extension SweepRun {
    /// A handler that creates a job for each webhook would otherwise double them without end.
    private static let mostCopies = 10

    mutating func didComplete(_ completed: CompletedDelivery, in turn: WorldTurn) {
        let delivery = completed.delivery, succeeded = completed.delivered.outcome.succeeded
        guard !delivery.cause.jobs.isEmpty else { return }
        if delivery.cause.attempt == 1, trace.runs.count < Trace.limit {
            trace.runs.append(delivery.cause.runAt.milliseconds)
        }
        if variant == .test(.deliveryFails), webhooks.failed == nil, delivery.fault != nil {
            webhooks.failed = (delivery.cause.jobs, trace.stops.count)
            webhooks.hiddenRows.insert(completed.id)
            trace.chosenDelivery = Trace.ChosenDelivery(retryMax: turn.world.retryMax(of: delivery))
        } else if let failed = webhooks.failed, failed.jobs == delivery.cause.jobs, delivery.cause.attempt > 1 {
            if failed.stops == trace.stops.count { trace.chosenDelivery?.wasRetriedAtOnce = true }
        }
        if delivery.isForSink {
            trace.sinkWebhooks += 1
        } else if succeeded {
            trace.webhooks += 1
            if delivery.hasSecret { trace.hasSecret = true }
        } else {
            trace.failedWebhooks += 1
        }
    }

    /// Whether the variant is this event, and sends a copy of this webhook.
    mutating func copies(_ delivery: Delivery, for event: Variant.TestEvent) -> Bool {
        guard variant == .test(event), !delivery.isForSink, delivery.fault == nil, let job = delivery.cause.jobs.first,
            event != .wrongSecret || delivery.hasSecret, webhooks.copied.count < Self.mostCopies,
            webhooks.copied.insert(event == .wrongSecret ? .string(delivery.url) : job).inserted
        else { return false }
        trace.isApplied = true
        return true
    }

    mutating func takeEarlyOutcome(for delivery: Delivery) -> Task<Delivered, Never>? {
        webhooks.early?.jobs == delivery.cause.jobs ? webhooks.early.take()?.outcome : nil
    }
}

extension Delivery {
    static let secretHeader = "X-Webhook-Secret"

    var isForSink: Bool { url.contains("/__sink/") }
    fileprivate var hasSecret: Bool { headers.contains { $0.name == Self.secretHeader } }

    /// - Parameter value: Nil removes the header.
    func setting(_ header: String, to value: String?) -> Delivery {
        var changed = self
        changed.headers.removeAll { $0.name == header }
        if let value { changed.headers.append((name: header, value: value)) }
        return changed
    }

    /// With an ID of its own, so that a recording can tell it from the original while both are under way.
    var twin: Delivery {
        Delivery(id: id + 1 << 40, method: method, url: url, headers: headers, body: body, cause: cause)
    }
}
