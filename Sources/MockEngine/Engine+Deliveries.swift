import CivilTime

extension Engine {
    /// Accepts the outcome of a delivery that has ended.
    ///
    /// If the clock is running, the outcome is stored at once. If it is frozen, the engine waits for all deliveries in
    /// flight and stores their outcomes in order of creation, so that the log does not depend on which was faster.
    package func settle(_ id: Delivery.ID, _ outcome: Outcome) {
        if deliveries.complete(id, outcome, isFrozen: clock.isFrozen) { catchUp() }
    }

    /// The deliveries of runs whose outcome is known but not yet stored.
    package var heldOutcomes: [(cause: Delivery.Cause, succeeded: Bool)] {
        deliveries.completed(all: false).filter { !$0.jobs.isEmpty }.map { ($0.delivery.cause, $0.outcome == .success) }
    }

    /// Stores the outcomes of the deliveries that have ended. If that fails, they are kept for the next call.
    package func recordCompleted(awaitingOthers: Bool = true) throws {
        let completed = deliveries.completed(all: awaitingOthers && clock.isFrozen)
        guard !completed.isEmpty else { return }
        try store.access { db in
            try transaction(db) {
                for number in Set(completed.map(\.source)).sorted() {
                    guard let open = sources[number] else { continue }
                    try end(completed.filter { $0.source == number }, open(db), db)
                }
                try saveClock(db)
            }
        }
        deliveries.forget(completed)
    }

    private func end(_ completed: [ActiveDelivery], _ source: some JobSource, _ db: Database) throws {
        let firing = Firing(engine: self, db: db, source: source)
        for active in completed {
            // Read each job again, because it may have been changed or deleted while its webhook was in flight.
            try firing.end(try active.jobs.compactMap(source.find), active.outcome ?? .failure)
        }
        try source.close()
    }
}
