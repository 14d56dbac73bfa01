extension Scheduler0 {
    /// Whether the real server would reject a request with this status too.
    ///
    /// Code that notes a difference knows that the request passes one check of the real server, but not whether a later
    /// check rejects it. So `handle` is run again, up to its first write, on a stand-in with the real server's quirks.
    func isRefusedByRealServer(with status: Int, _ db: Database, handle: (Scheduler0) throws -> Void) -> Bool {
        let standIn = Scheduler0(standingInFor: self)
        // The stand-in shares the engine, so the faults' counters are restored afterwards.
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
