enum FlaskTables {
    /// The engine identifies a job by its `number`. `trigger`, `args`, `kwargs`, `misfire_grace_time` and
    /// `max_instances` hold JSON, and `next_run` is in the API's format, to the microsecond.
    ///
    /// A function call counts as running until `ends_at`.
    static let all = [
        """
        CREATE TABLE flask_jobs (
            number INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT NOT NULL, name TEXT NOT NULL, func TEXT NOT NULL, args TEXT,
            kwargs TEXT, trigger TEXT NOT NULL, next_run TEXT, misfire_grace_time TEXT,
            max_instances TEXT NOT NULL, coalesce INTEGER NOT NULL, executor TEXT NOT NULL, job_store TEXT NOT NULL,
            replaces INTEGER NOT NULL, state TEXT NOT NULL
        );
        CREATE INDEX flask_jobs_id ON flask_jobs(id);
        CREATE TABLE flask_functions (name TEXT PRIMARY KEY, behaviour TEXT NOT NULL) WITHOUT ROWID;
        CREATE TABLE flask_calls (
            id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, func TEXT NOT NULL, job_id TEXT NOT NULL,
            args TEXT, kwargs TEXT, ends_at INTEGER NOT NULL
        );
        CREATE INDEX flask_calls_running ON flask_calls(job_id, ends_at) WHERE ends_at > at;
        """
    ]

    /// A later migration, which records whether a function call failed.
    static let outcomes = "ALTER TABLE flask_calls ADD COLUMN failed INTEGER NOT NULL DEFAULT 0"
}
