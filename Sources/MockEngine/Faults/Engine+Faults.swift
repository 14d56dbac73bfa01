import CivilTime
import WireJSON

extension Engine {
    /// Returns the first fault of this kind that applies now, and counts it as applied. `subject` is evaluated only if
    /// a fault is on.
    package func triggerFault<Effect: FaultEffect>(
        _ kind: Effect.Type, _ subject: @autoclosure () throws -> FaultSubject,
        where concerns: (Effect) -> Bool = { _ in true }
    ) rethrows -> AppliedFault<Effect>? {
        guard !faults.isEmpty else { return nil }
        return faults.trigger(kind, at: clock.now, try subject(), where: concerns)
    }

    /// Returns the delivery with the matching webhook faults applied.
    package func withFaults(_ delivery: Delivery) -> Delivery {
        guard !faults.isEmpty else { return delivery }
        var delivery = delivery
        note(.webhook, of: delivery.faultSubject)
        let applied = triggerFault(WebhookFault.self, delivery.faultSubject)
        if applied?.effect.end == nil {
            for change in faults.triggerAll(WebhookChange.self, at: clock.now, delivery.faultSubject) {
                delivery.cause.faults.append(change.name)
                change.effect.apply(&delivery)
            }
        }
        guard let applied else { return delivery }
        delivery.cause.faults.append(applied.name)
        delivery.fault = applied.effect
        if clock.isFrozen {
            delivery.fault?.pause = .zero
            if applied.effect.end == nil { delivery.fault = nil }
        }
        return delivery
    }

    /// Stores the active faults and their counters.
    package func keepFaults(_ db: Database) throws {
        try keep("faults", faults.json(at: clock.latest).text, db)
        faults.noteKept()
    }
}
