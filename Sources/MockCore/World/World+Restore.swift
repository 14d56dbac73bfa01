import CivilTime

extension World {
    /// Replaces the world's data with a backup that has been validated. Inferred: server-behaviour 12, restore.
    func restore(_ backup: Database, into db: Database) throws {
        defer { forgetLaterMoves() }
        guard scheduler0.meets(.restoreKeepsClock) else {
            try backup.copy(to: db)
            try reload(db)
            return try engine.transaction(db) { try releaseHeldJobs(db) }
        }
        // The changes are made in a temporary copy, so that a failure leaves the world as it was.
        let merged = try Database(path: "")
        try backup.copy(to: merged)
        try merged.transaction {
            try engine.setClock(engine.clock.mode, merged)
            try Sinks.copy(from: db, to: merged)
        }
        let kept = (engine.clock, engine.advance, sinkUsage)
        let raft = Raft(engine: engine, db: db)
        let term = try raft.term()
        try merged.copy(to: db)
        try reload(db)
        (engine.clock, engine.advance, sinkUsage) = kept
        try engine.transaction(db) {
            // The real server does not keep the Raft term in its database, so a restore must not lower it.
            if try term > raft.term() { try raft.setPastElections(raft.pastElections() + term - raft.term()) }
            try releaseHeldJobs(db)
            // As after a restart, recurring jobs skip the runs that they have missed.
            try Housekeeping.clockWasSet(api: scheduler0, db: db)
            try Planner(api: scheduler0, db: db).skipMissedTicks()
        }
    }
}
