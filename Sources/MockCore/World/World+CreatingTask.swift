extension World {
    /// Returns the request ID of the async task that created a job, or nil if no task did.
    package func task(creating job: Int64) throws -> String? {
        // A task's output is the JSON list of its jobs. Quotes in a job's data are escaped, so the pattern cannot match
        // inside the data.
        try engine.store.access { db in
            try db.first(
                "SELECT request_id FROM tasks WHERE service = ? AND instr(output, ?) > 0",
                [AsyncTasks.createJob, "{\"id\":\(job),"]
            ) { $0[0] as String }
        }
    }
}
