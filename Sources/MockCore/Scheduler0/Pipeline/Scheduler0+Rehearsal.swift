extension Scheduler0 {
    /// Whether the real server would refuse a request with this status too.
    ///
    /// A rule knows that the real server passes its own check, but not whether a later check refuses the request. So
    /// `handle` is run again with the real server's quirks, up to its first write, and leaves no trace.
    func isRefusedByRealServer(with status: Int, _ db: Database, handle: () throws -> Void) -> Bool {
        let before = (shared.quirks, shared.hints, engine.faults, headers, timetables, quirkState, quotaCounts, prompts)
        defer {
            (shared.quirks, shared.hints, engine.faults, headers, timetables, quirkState, quotaCounts, prompts) = before
        }
        shared.quirks = Quirk.all.filter { differences.switches[$0.name] != false }
        timetables = TimetableCache(quirks: quirks)
        do {
            try differences.unreported { try db.refusingWrites(handle) }
            return false
        } catch {
            return (error as? Problem)?.response(under: quirks).status == status
        }
    }
}
