extension World {
    /// The request ID of the async task that created a job; nil if none did.
    package func task(creating job: Int64) throws -> String? {
        // A task's output is the list of its jobs. The quotes in a job's data are escaped, so that cannot match.
        try engine.store.access { db in
            try db.first(
                "SELECT request_id FROM tasks WHERE service = ? AND instr(output, ?) > 0",
                [AsyncTasks.createJob, "{\"id\":\(job),"]
            ) { $0[0] as String }
        }
    }
}
