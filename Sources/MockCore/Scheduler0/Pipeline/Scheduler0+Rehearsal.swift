extension Scheduler0 {
    /// The status with which the real server would reject a request, or nil if it would accept it.
    ///
    /// Code that notes a difference knows that the request passes one check of the real server, but not whether a later
    /// check rejects it. So `handle` is run again, up to its first write, on a stand-in with the real server's quirks.
    func errorStatusOnRealServer(_ db: Database, handle: (Scheduler0) throws -> Void) -> Int? {
        let standIn = Scheduler0(standingInFor: self)
        // The stand-in shares the engine, so the faults' counters are restored afterwards.
        let faults = engine.faults
        defer { engine.faults = faults }
        do {
            try db.refusingWrites { try handle(standIn) }
            return nil
        } catch {
            return (error as? Problem)?.response(under: standIn.quirks).status
        }
    }
}
