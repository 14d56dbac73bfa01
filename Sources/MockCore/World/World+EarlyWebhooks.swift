import CivilTime
import WireJSON

/// A webhook that `webhook-early` sends before the response to `POST /jobs`. The world does not await it.
package struct EarlyWebhook: Sendable {
    /// Identifies the run whose first attempt an early webhook replaces.
    package struct RunID: Hashable, Sendable {
        fileprivate static let prefix = "early_webhook_"
        /// The name under which the store keeps the outcome.
        fileprivate let name: String
    }

    package let delivery: Delivery
    /// Whether it is logged only when its run ends, instead of when its receiver responds.
    package let isLoggedWithRun: Bool
}

extension EarlyWebhook.RunID {
    package init(_ delivery: Delivery) {
        let jobs = delivery.cause.jobs.map(\.text).joined(separator: "_")
        self.init(name: "\(Self.prefix)\(jobs)_at_\(delivery.cause.runAt.milliseconds)")
    }
}

extension World {
    package func earlyWebhook(before response: HTTPResponse) throws -> EarlyWebhook? {
        guard engine.faults.current(EarlyWebhookFault.self, at: engine.clock.now) != nil else { return nil }
        lazy var withinQuota = Result { [engine] in
            try engine.upcoming(until: engine.clock.now + DueWebhook.dueWithin, each: 20)
        }
        for var delivery in try dueWebhooks(after: response) {
            // A run that has begun is already counted against the quota, and has its place in the delivery log.
            let hasBegun = try hasRunBegun(of: delivery)
            guard try hasBegun || withinQuota.get().contains(where: { [$0.job] == delivery.cause.jobs }),
                let triggered = engine.triggerFault(EarlyWebhookFault.self, delivery.faultSubject)
            else { continue }
            delivery.cause.faults.append(triggered.name)
            revealNewJobs()
            // This stores the fault's count.
            engine.catchUp()
            return EarlyWebhook(delivery: delivery, isLoggedWithRun: hasBegun || triggered.effect.isInjected)
        }
        return nil
    }

    private func hasRunBegun(of delivery: Delivery) throws -> Bool {
        let run = try engine.store.access { db in
            try delivery.cause.jobs.first?.intValue.flatMap(JobRuns(api: scheduler0, db: db).find)
        }
        return run?.hasBegun == true
    }

    /// Whether the receiver accepted each early webhook whose run is still to come. The outcomes are among the store's
    /// counters, so they outlast a restart and are part of snapshots, backups and a recording's checkpoint.
    package func earlyOutcomes() throws -> [EarlyWebhook.RunID: Bool] {
        let counters = try engine.store.access(engine.counters)
        return counters.filter { $0.name.hasPrefix(EarlyWebhook.RunID.prefix) }.reduce(into: [:]) { all, counter in
            all[EarlyWebhook.RunID(name: counter.name)] = counter.value != 0
        }
    }

    /// Stores the outcome of an early webhook, or removes it if `succeeded` is nil.
    package func setEarlyOutcome(of run: EarlyWebhook.RunID, succeeded: Bool?) {
        do {
            try engine.store.access { db in
                if let succeeded { return try engine.keep(run.name, succeeded, db) }
                try engine.forget(run.name, db)
            }
        } catch {
            failures.append("database error; an early webhook may be sent again after a restart: \(error)")
        }
    }
}
