/// The tables of the engine. Instants are milliseconds since 1970.
package enum EngineTables {
    /// `schedules` stores a job's next run separately from the job, so that firing rewrites only a short row. Its
    /// `source` is a `JobSource.number`. `world` holds single values, such as the clock and counters.
    package static let all = [
        """
        CREATE TABLE world (name TEXT PRIMARY KEY, value NOT NULL) WITHOUT ROWID;
        CREATE TABLE schedules (
            source INTEGER NOT NULL, job_id INTEGER NOT NULL,
            due_at INTEGER, sequence INTEGER NOT NULL, run_at INTEGER, attempt_at INTEGER,
            attempt INTEGER NOT NULL, version INTEGER NOT NULL, last_run INTEGER, last_state INTEGER,
            pending_state INTEGER, in_flight INTEGER NOT NULL, PRIMARY KEY (source, job_id)
        ) WITHOUT ROWID;
        CREATE INDEX schedules_due ON schedules(source, due_at, sequence) WHERE due_at IS NOT NULL AND in_flight = 0;
        CREATE INDEX schedules_in_flight ON schedules(source, job_id) WHERE in_flight = 1;
        CREATE TABLE timers (
            name TEXT NOT NULL, subject INTEGER NOT NULL, due_at INTEGER NOT NULL, sequence INTEGER NOT NULL,
            PRIMARY KEY (name, subject)
        ) WITHOUT ROWID;
        CREATE INDEX timers_due ON timers(due_at, sequence);
        """
    ]
}
