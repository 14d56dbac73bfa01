extension Scheduler0 {
    var comparedTables: [ComparedTable] {
        let stamps = ["modified_by", "date_modified", "deleted_by", "date_deleted"]
        let isLive = "date_deleted IS NULL"
        let counters = [
            "execution_count", "tokens", "count_modified", "next_reset_date", "ai_period_start", "date_modified",
        ]
        return [
            ComparedTable(
                noun: "job", table: "jobs", ignored: stamps + ["status"], exists: isLive,
                isOff: "status = 'inactive' AND id NOT IN (SELECT job_id FROM quota_stops)", jobSource: jobSource),
            ComparedTable(
                noun: "unfinished task", table: "tasks", ignored: ["state", "output", "date_modified"],
                exists: "state < 2", countsOnlyNewRows: true),
            ComparedTable(noun: "project", table: "projects", ignored: stamps, exists: isLive),
            ComparedTable(noun: "executor", table: "executors", ignored: stamps, exists: isLive),
            ComparedTable(
                noun: "credential", table: "credentials", ignored: stamps + ["archived", "archived_by"],
                exists: isLive, isOff: "archived AND archived_by IS NOT 'system:expiry-sweeper'"),
            ComparedTable(noun: "account", table: "accounts", ignored: counters),
            ComparedTable(
                noun: "feature", table: "account_features", key: "feature_id || ' of account ' || account_id"),
            ComparedTable(
                noun: "AI setting", table: "ai_settings", key: "'of account ' || account_id", ignored: stamps),
            ComparedTable(
                noun: "script", table: "outcome_scripts", key: "'of executor ' || executor_id", ignored: ["position"]),
        ]
    }
}
