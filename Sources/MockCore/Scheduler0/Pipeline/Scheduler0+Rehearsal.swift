extension Scheduler0 {
    /// Whether the real server would reject a request with this status too.
    ///
    /// A rule knows that the real server passes its own check, but not whether a later check rejects the request. So
    /// `handle` is run again, on a stand-in with the real server's quirks, up to its first write.
    func isRefusedByRealServer(with status: Int, _ db: Database, handle: (Scheduler0) throws -> Void) -> Bool {
        let standIn = Scheduler0(standingInFor: self)
        // The stand-in shares the engine, whose faults count how often they have applied.
        let faults = engine.faults
        defer { engine.faults = faults }
        do {
            try db.refusingWrites { try handle(standIn) }
            return false
        } catch {
            return (error as? Problem)?.response(under: standIn.quirks).status == status
        }
    }
}
