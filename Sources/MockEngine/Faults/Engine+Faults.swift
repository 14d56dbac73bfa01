import CivilTime
import WireJSON

extension Engine {
    /// The fault of this kind that applies here and now; the subject is only made when any fault is on.
    package func meet<Effect: FaultEffect>(
        _ kind: Effect.Type, _ subject: @autoclosure () throws -> FaultSubject,
        where concerns: (Effect) -> Bool = { _ in true }
    ) rethrows -> MetFault<Effect>? {
        guard !faults.isEmpty else { return nil }
        return faults.meet(kind, at: clock.now, try subject(), where: concerns)
    }

    /// The webhook as it leaves: with what a test has put in its way.
    package func withFaults(_ delivery: Delivery) -> Delivery {
        guard !faults.isEmpty else { return delivery }
        var delivery = delivery
        let met = meet(WebhookFault.self, delivery.faultSubject)
        if met?.effect.end == nil {
            for change in faults.meetAll(WebhookChange.self, at: clock.now, delivery.faultSubject) {
                delivery.cause.faults.append(change.name)
                change.effect.apply(&delivery)
            }
        }
        guard let met else { return delivery }
        delivery.cause.faults.append(met.name)
        delivery.fault = met.effect
        if clock.isFrozen {
            delivery.fault?.pause = .zero
            if met.effect.end == nil { delivery.fault = nil }
        }
        return delivery
    }

    /// Writes down which faults are on and how often they have applied, when that has changed.
    package func keepFaults(_ db: Database) throws {
        try keep("faults", faults.json(at: clock.latest).text, db)
        faults.noteKept()
    }
}
