import CivilTime

extension Engine {
    /// A delivery has ended.
    ///
    /// With a real clock it is written down at once. With a frozen one all deliveries of the instant are awaited and
    /// written down in the order of their launch, so that the log does not depend on which was faster.
    package func settle(_ id: Delivery.ID, _ outcome: Outcome) {
        if deliveries.complete(id, outcome) { catchUp() }
    }

    /// The deliveries whose runs have an outcome that is not written down yet.
    package var heldOutcomes: [(cause: Delivery.Cause, succeeded: Bool)] {
        deliveries.completed(all: false).filter { !$0.jobs.isEmpty }.map { ($0.delivery.cause, $0.outcome == .success) }
    }

    /// Writes down the deliveries that have ended. When that fails they are kept, and written with the next.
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
            // The job may have been changed or deleted meanwhile: what follows goes by the job as it is now.
            try firing.end(try active.jobs.compactMap(source.find), active.outcome ?? .failure)
        }
        try source.close()
    }
}
