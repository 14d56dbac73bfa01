import CivilTime
import ContractReport
import Logging
import MockCore
import WireJSON

extension WorldActor {
    /// Starts what the world has launched, as far as the limit allows. Outcomes go back one by one, each as soon as it is
    /// in: a slow receiver does not hold up the others. (With a frozen clock the world itself puts them in order.)
    func startDeliveries() {
        if deliveries.generation != world.generation {
            deliveries.generation = world.generation
            deliveries.drop { !world.awaits($0) }
        }
        deliveries.append(world.takeDeliveries())
        guard !isStopped else { return }
        while let delivery = deliveries.popStartable() {
            deliveries.started(delivery, start(delivery))
        }
    }

    /// A webhook for a sink of this very world is handed over at once: over sockets it would be chance in which order a
    /// sink sees the webhooks of one instant, and so which of them gets which scripted answer.
    private func start(_ delivery: Delivery) -> Task<Void, Never> {
        let start = clock.uptime
        if delivery.fault == nil, let handed = world.handToSink(delivery, wall: wall) {
            return Task { deliveryCompleted(delivery, await exchange(delivery, handed: handed), since: start) }
        }
        return Task { deliveryCompleted(delivery, await deliver(delivery), since: start) }
    }

    /// Calls the receiver, unless a fault ends it before.
    nonisolated func send(_ delivery: Delivery) async -> Delivered {
        guard let fault = delivery.fault else { return await deliveryClient.deliver(delivery) }
        do { if fault.pause > .zero { try await Task.sleep(for: fault.pause.duration) } } catch {
            return Delivered(outcome: .cancelled)
        }
        switch fault.end {
        case .answered(let status): return Delivered(outcome: .answered(status: status))
        case .refused: return Delivered(outcome: .failed(reason: "nothing listens there"))
        case .timedOut: return Delivered(outcome: .timedOut)
        case nil: return await deliveryClient.deliver(delivery)
        }
    }

    private func deliveryCompleted(_ delivery: Delivery, _ delivered: Delivered, since start: Duration) {
        deliveries.deliveryCompleted(delivery)
        // What was broken off has no outcome: a data file remembers it, and the next start delivers it anew.
        guard !isStopped else { return }
        // A reset has forgotten the job, and the log is that of the new world.
        guard world.awaits(delivery.id) else { return startDeliveries() }
        note(delivery, delivered, took: clock.uptime - start)
        world.settle(delivery.id, succeeded: delivered.outcome.succeeded, wall: wall)
        worldChanged()
    }

    /// Puts a webhook into the log, and one that failed into the log; answers the id of its row.
    @discardableResult
    func note(_ delivery: Delivery, _ delivered: Delivered, took: Duration) -> Int64 {
        let fault = delivery.cause.faults.isEmpty ? "" : " (fault \(delivery.cause.faults.joined(separator: ", ")))"
        let line = "webhook \(delivery.method) \(SecretMask.shown(url: delivery.url)): \(delivered.outcome)\(fault)"
        if delivered.outcome.succeeded {
            logger.log(level: world.isClockFrozen ? .debug : .info, "\(line)", metadata: ["world": "\(name)"])
        } else if let line = repeats.line(line) {
            logger.warning("\(line)", metadata: ["world": "\(name)"])
        }
        trace(delivery, delivered)
        let (id, _) = sent.append(DeliveryRow(delivery: delivery, delivered: delivered, took: took))
        events.tell(
            "delivery",
            [
                "id": .int(id), "jobIds": .array(delivery.cause.jobs),
                "outcome": delivered.outcome.succeeded ? "success" : "failed",
            ])
        return id
    }

    /// Sends a webhook of the log once more, and answers its new row.
    func sendAgain(_ call: ControlCall) async -> HTTPResponse {
        let generation = world.generation
        let id = call.parameters.number("id") ?? 0
        guard let row = sent.find(id) else {
            return ControlError(
                status: 404, error: "delivery \(id) does not exist",
                hint: "old entries are evicted; GET /__admin/deliveries lists those remaining"
            )
            .response
        }
        let delivery = world.again(row.delivery), start = clock.uptime
        let delivered: Delivered
        if delivery.fault == nil, let handed = world.handToSink(delivery, wall: wall) {
            delivered = await Delivered(handed)
        } else {
            delivered = await deliver(delivery)
        }
        guard world.generation == generation else { return ControlError.superseded.response }
        let new = note(delivery, delivered, took: clock.uptime - start)
        worldChanged()
        return ControlResponse.json(sent.find(new).map { .object($0.summary) } ?? .null)
    }
}
