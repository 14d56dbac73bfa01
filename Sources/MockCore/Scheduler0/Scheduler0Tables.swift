/// The tables of Scheduler0. Dates are milliseconds since 1970, and secrets are not encrypted. A deleted row stays in
/// its table with `date_deleted` set. `ListIndex` creates the indexes for list orders on demand.
enum Scheduler0Tables {
    static let all = [counts, accounts, credentials, projects, executors, jobs, executions, tasks, prompts]

    /// The jobs that the execution quota has stopped. A later migration adds this table, so it is not in `all`.
    static let quotaStops = """
        CREATE TABLE quota_stops (
            job_id INTEGER PRIMARY KEY REFERENCES jobs(id) ON DELETE CASCADE, stopped_at INTEGER NOT NULL
        );
        \(inferredQuotaStops)
        """

    /// See `ManualRuns`. A later migration adds this table.
    static let manualRuns = """
        CREATE TABLE manual_runs (
            job_id INTEGER NOT NULL REFERENCES jobs(id) ON DELETE CASCADE, after_run INTEGER, run_at INTEGER NOT NULL,
            state INTEGER, shares_instant INTEGER NOT NULL
        );
        CREATE INDEX manual_runs_job ON manual_runs(job_id);
        """

    /// Fills `quota_stops` for older data, in which a stopped job can be recognised only until the quota is renewed.
    static let inferredQuotaStops = """
        INSERT INTO quota_stops SELECT jobs.id, jobs.date_modified FROM jobs JOIN accounts ON accounts.id = account_id
        WHERE execution_count = 0 AND status = 'inactive' AND modified_by = 'system' AND jobs.date_modified IS NOT NULL
        """

    static let credits = """
        CREATE TABLE ai_credits (
            account_id INTEGER PRIMARY KEY REFERENCES accounts(id) ON DELETE CASCADE, balance INTEGER NOT NULL,
            tops_up INTEGER NOT NULL, threshold INTEGER NOT NULL, amount INTEGER NOT NULL
        );
        CREATE TABLE credit_ledger (
            id INTEGER PRIMARY KEY, account_id INTEGER NOT NULL REFERENCES accounts(id) ON DELETE CASCADE,
            amount INTEGER NOT NULL, kind TEXT NOT NULL, balance_after INTEGER NOT NULL, model TEXT,
            prompt_request_id INTEGER, payment_intent_id TEXT, idempotency_key TEXT UNIQUE, date_created INTEGER NOT NULL
        );
        CREATE INDEX credit_ledger_by_account ON credit_ledger(account_id, id);
        """

    /// The cluster's other nodes. A later migration adds this table and those of `credits`.
    static let nodes = """
        CREATE TABLE nodes (id INTEGER PRIMARY KEY, node_address TEXT NOT NULL, client_address TEXT NOT NULL);
        """

    /// What the real server's responses show beyond instants and IDs. The texts are those of `WrittenDate`, and
    /// `batch_id` is the first job of the request that created a job.
    static let writtenDatesAndBatches = """
        ALTER TABLE jobs ADD COLUMN start_text TEXT;
        ALTER TABLE jobs ADD COLUMN end_text TEXT;
        ALTER TABLE jobs ADD COLUMN batch_id INTEGER;
        ALTER TABLE executions ADD COLUMN last_text TEXT;
        ALTER TABLE executions ADD COLUMN next_text TEXT;
        ALTER TABLE executions ADD COLUMN job_timezone TEXT;
        ALTER TABLE executions ADD COLUMN job_start TEXT;
        """

    /// See `Attempts`. The table has every column of `jobs`.
    static let attempts = """
        CREATE TABLE attempts (
            id INTEGER PRIMARY KEY REFERENCES jobs(id) ON DELETE CASCADE, account_id INTEGER NOT NULL,
            project_id INTEGER NOT NULL REFERENCES projects(id), executor_id INTEGER REFERENCES executors(id),
            spec TEXT NOT NULL, data TEXT NOT NULL, start_date INTEGER, end_date INTEGER, timezone TEXT NOT NULL,
            timezone_offset INTEGER NOT NULL, retry_max INTEGER NOT NULL, status TEXT NOT NULL,
            created_by TEXT NOT NULL, modified_by TEXT, deleted_by TEXT,
            date_created INTEGER NOT NULL, date_modified INTEGER, date_deleted INTEGER,
            start_text TEXT, end_text TEXT, batch_id INTEGER,
            webhook_url TEXT NOT NULL, webhook_method TEXT NOT NULL, webhook_secret TEXT,
            run_time INTEGER NOT NULL, earlier_attempts INTEGER NOT NULL, last_call INTEGER NOT NULL,
            shared_with INTEGER
        );
        """

    /// The total of each list, which triggers maintain.
    private static let counts = """
        CREATE TABLE live_counts (
            account_id INTEGER NOT NULL, kind TEXT NOT NULL, parent_id INTEGER NOT NULL, total INTEGER NOT NULL,
            PRIMARY KEY (account_id, kind, parent_id)
        ) WITHOUT ROWID;
        """

    private static let accounts = """
        CREATE TABLE accounts (
            id INTEGER PRIMARY KEY, name TEXT NOT NULL, date_created INTEGER NOT NULL, date_modified INTEGER,
            api_level TEXT, execution_count INTEGER NOT NULL, tokens INTEGER NOT NULL,
            count_modified INTEGER NOT NULL, next_reset_date INTEGER NOT NULL, ai_period_start INTEGER NOT NULL,
            extra_prompt INTEGER NOT NULL DEFAULT 0, extra_classify INTEGER NOT NULL DEFAULT 0
        );
        CREATE TABLE account_features (
            account_id INTEGER NOT NULL REFERENCES accounts(id) ON DELETE CASCADE, feature_id INTEGER NOT NULL,
            PRIMARY KEY (account_id, feature_id)
        ) WITHOUT ROWID;
        CREATE TABLE ai_settings (
            account_id INTEGER PRIMARY KEY REFERENCES accounts(id) ON DELETE CASCADE,
            provider TEXT, model TEXT, active_models TEXT NOT NULL, openai_api_key TEXT, anthropic_api_key TEXT,
            bedrock_access_key_id TEXT, bedrock_secret_key TEXT, openrouter_api_key TEXT, bedrock_region TEXT,
            date_created INTEGER NOT NULL, date_modified INTEGER
        );
        """

    private static let credentials = """
        CREATE TABLE credentials (
            id INTEGER PRIMARY KEY, account_id INTEGER NOT NULL REFERENCES accounts(id) ON DELETE CASCADE,
            api_key TEXT NOT NULL UNIQUE, secret TEXT NOT NULL, scopes TEXT NOT NULL, archived INTEGER NOT NULL,
            expires_at INTEGER, created_by TEXT NOT NULL, modified_by TEXT, deleted_by TEXT, archived_by TEXT,
            date_created INTEGER NOT NULL, date_modified INTEGER, date_deleted INTEGER
        );
        \(counted("credentials", live: "date_deleted IS NULL AND archived = 0"))
        """

    private static let projects = """
        CREATE TABLE projects (
            id INTEGER PRIMARY KEY, account_id INTEGER NOT NULL REFERENCES accounts(id) ON DELETE CASCADE,
            name TEXT NOT NULL, description TEXT NOT NULL, created_by TEXT NOT NULL, modified_by TEXT,
            deleted_by TEXT, date_created INTEGER NOT NULL, date_modified INTEGER, date_deleted INTEGER
        );
        CREATE UNIQUE INDEX projects_name ON projects(account_id, name) WHERE date_deleted IS NULL;
        \(counted("projects"))
        """

    private static let executors = """
        CREATE TABLE executors (
            id INTEGER PRIMARY KEY, account_id INTEGER NOT NULL REFERENCES accounts(id) ON DELETE CASCADE,
            name TEXT NOT NULL, description TEXT NOT NULL, tags TEXT NOT NULL, type TEXT NOT NULL,
            cloud_provider TEXT NOT NULL, region TEXT NOT NULL, cloud_resource_url TEXT NOT NULL,
            cloud_api_key TEXT, cloud_api_secret TEXT, webhook_url TEXT NOT NULL, webhook_method TEXT NOT NULL,
            webhook_secret TEXT, command TEXT NOT NULL, working_dir TEXT NOT NULL,
            payload_aggregation INTEGER NOT NULL, created_by TEXT NOT NULL, modified_by TEXT, deleted_by TEXT,
            date_created INTEGER NOT NULL, date_modified INTEGER, date_deleted INTEGER
        );
        \(counted("executors"))
        CREATE TABLE leases (
            executor_id INTEGER PRIMARY KEY REFERENCES executors(id) ON DELETE CASCADE,
            expires_at INTEGER NOT NULL, last_pull_at INTEGER NOT NULL, pulls INTEGER NOT NULL
        );
        CREATE TABLE pulls (
            id INTEGER PRIMARY KEY, executor_id INTEGER NOT NULL REFERENCES executors(id) ON DELETE CASCADE,
            date_created INTEGER NOT NULL, jobs INTEGER NOT NULL
        );
        CREATE TABLE outcome_scripts (
            executor_id INTEGER PRIMARY KEY REFERENCES executors(id) ON DELETE CASCADE,
            script TEXT NOT NULL, position INTEGER NOT NULL
        );
        """

    private static let jobs = """
        CREATE TABLE jobs (
            id INTEGER PRIMARY KEY, account_id INTEGER NOT NULL REFERENCES accounts(id) ON DELETE CASCADE,
            project_id INTEGER NOT NULL REFERENCES projects(id), executor_id INTEGER REFERENCES executors(id),
            spec TEXT NOT NULL, data TEXT NOT NULL, start_date INTEGER, end_date INTEGER, timezone TEXT NOT NULL,
            timezone_offset INTEGER NOT NULL, retry_max INTEGER NOT NULL, status TEXT NOT NULL,
            created_by TEXT NOT NULL, modified_by TEXT, deleted_by TEXT,
            date_created INTEGER NOT NULL, date_modified INTEGER, date_deleted INTEGER
        );
        \(counted("jobs", parent: "project_id"))
        """

    /// The execution log. `unique_id` is stored only for rows that a local executor reported, and computed for others.
    private static let executions = """
        CREATE TABLE executions (
            id INTEGER PRIMARY KEY, account_id INTEGER NOT NULL, job_id INTEGER NOT NULL, project_id INTEGER NOT NULL,
            state INTEGER NOT NULL, version INTEGER NOT NULL, queue_version INTEGER NOT NULL,
            last_execution INTEGER, next_execution INTEGER, previous_run INTEGER, unique_id TEXT,
            date_created INTEGER NOT NULL
        );
        CREATE INDEX executions_by_date_created ON executions(account_id, date_created, id);
        """

    private static let tasks = """
        CREATE TABLE tasks (
            id INTEGER PRIMARY KEY, request_id TEXT NOT NULL UNIQUE,
            account_id INTEGER NOT NULL REFERENCES accounts(id) ON DELETE CASCADE, service TEXT NOT NULL,
            input TEXT NOT NULL, output TEXT NOT NULL, state INTEGER NOT NULL,
            date_created INTEGER NOT NULL, date_modified INTEGER
        );
        CREATE INDEX tasks_unfinished ON tasks(id) WHERE state < 2;
        """

    private static let prompts = """
        CREATE TABLE prompt_requests (
            id INTEGER PRIMARY KEY, account_id INTEGER NOT NULL REFERENCES accounts(id) ON DELETE CASCADE,
            kind TEXT NOT NULL, prompt TEXT NOT NULL, provider TEXT NOT NULL, model TEXT NOT NULL,
            output TEXT NOT NULL, input_tokens INTEGER NOT NULL, output_tokens INTEGER NOT NULL,
            status TEXT NOT NULL, error TEXT, date_created INTEGER NOT NULL
        );
        CREATE INDEX prompt_requests_by_date ON prompt_requests(account_id, kind, date_created, id);
        """

    /// Triggers that keep `live_counts` exact, so that the total of a list costs the same at any length.
    private static func counted(
        _ table: String, parent: String? = nil, live: String = "date_deleted IS NULL"
    ) -> String {
        func step(_ row: String, _ by: Int) -> String {
            let owner = parent.map { "\(row).\($0)" } ?? "0"
            let condition = live.replacing("date_deleted", with: "\(row).date_deleted")
                .replacing("archived", with: "\(row).archived")
            return """
                INSERT INTO live_counts SELECT \(row).account_id, '\(table)', \(owner), \(by) WHERE \(condition)
                ON CONFLICT DO UPDATE SET total = total + (\(by));
                """
        }
        let watched = [parent, "date_deleted", live.contains("archived") ? "archived" : nil].compactMap(\.self)
        return """
            CREATE TRIGGER \(table)_inserted AFTER INSERT ON \(table) BEGIN \(step("NEW", 1)) END;
            CREATE TRIGGER \(table)_removed AFTER DELETE ON \(table) BEGIN \(step("OLD", -1)) END;
            CREATE TRIGGER \(table)_changed AFTER UPDATE OF \(watched.joined(separator: ", ")) ON \(table)
            BEGIN \(step("OLD", -1)) \(step("NEW", 1)) END;
            """
    }
}
