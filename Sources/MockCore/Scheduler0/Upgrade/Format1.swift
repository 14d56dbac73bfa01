import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The database format of the first release. It encrypted secrets with AES-GCM under a key in the same file, stored a
/// task's due time in its row, and had a cluster state instead of faults.
enum Format1 {
    /// Tables whose columns all still exist, parents first. Triggers rebuild `live_counts`.
    private static let keptTables = [
        "world", "timers", "accounts", "account_features", "ai_settings", "credentials", "projects", "executors",
        "leases", "pulls", "outcome_scripts", "jobs", "executions", "prompt_requests", "sinks", "sink_requests",
    ]

    private static let secretColumns: KeyValuePairs<String, [String]> = [
        "credentials": ["secret"],
        "executors": ["cloud_api_key", "cloud_api_secret", "webhook_secret"],
        "ai_settings": [
            "openai_api_key", "anthropic_api_key", "bedrock_access_key_id", "bedrock_secret_key", "openrouter_api_key",
        ],
    ]

    /// Reads the file at `path` into a temporary database of the current format.
    static func convert(path: String, _ schema: Schema, _ decrypt: WorldOptions.Decryption) throws -> Database {
        let db = try Database(path: "")
        try schema.initial.migrate(db)
        try db.run("ATTACH ? AS format1", [path])
        try db.script("BEGIN")
        try copyRows(db)
        try decryptSecrets(db, decrypt)
        try convertClusterState(db)
        try db.script("DELETE FROM main.world WHERE name IN ('secret_key', 'weather'); COMMIT; DETACH format1")
        try schema.migrate(db)
        return db
    }

    private static func copyRows(_ db: Database) throws {
        for table in keptTables {
            let columns = try db.all(
                "SELECT name FROM pragma_table_info(?, 'main') WHERE name NOT IN ('extra_prompt', 'extra_classify')",
                [table]
            ) { $0[0] as String }.joined(separator: ", ")
            try db.script("INSERT INTO main.\(table) (\(columns)) SELECT \(columns) FROM format1.\(table)")
        }
        try db.script(
            """
            INSERT INTO main.schedules SELECT \(JobRuns.number), * FROM format1.schedules;
            INSERT INTO main.tasks
                SELECT id, request_id, account_id, service, input, output, state, date_created, date_modified
                FROM format1.tasks;
            INSERT INTO main.timers
                SELECT '\(TaskQueue.timer)', id, due_at, sequence FROM format1.tasks WHERE due_at IS NOT NULL;
            """)
    }

    private static func decryptSecrets(_ db: Database, _ decrypt: WorldOptions.Decryption) throws {
        let key = bytes(hex: try value("secret_key", db) ?? "")
        for (table, columns) in secretColumns {
            for column in columns {
                let boxes = try db.all("SELECT rowid, hex(\(column)) FROM main.\(table) WHERE \(column) IS NOT NULL") {
                    ($0[0] as Int64, bytes(hex: $0[1]))
                }
                for (row, box) in boxes {
                    guard let secret = decrypt(box, key) else {
                        throw DatabaseUpgrade.Failure(description: "cannot decrypt \(table).\(column) of row \(row)")
                    }
                    let text = String(decoding: secret, as: UTF8.self)
                    try db.run("UPDATE main.\(table) SET \(column) = ? WHERE rowid = ?", [text, row])
                }
            }
        }
    }

    private static func convertClusterState(_ db: Database) throws {
        guard let state = try value("weather", db), let fault = ClusterState.fault(for: try JSON.parse(state)) else {
            return
        }
        try db.run("INSERT INTO main.world VALUES ('faults', ?)", [JSON.array([fault]).text])
    }

    private static func value(_ name: String, _ db: Database) throws -> String? {
        try db.first("SELECT value FROM main.world WHERE name = ?", [name]) { $0[0] as String }
    }

    private static func bytes(hex: String) -> [UInt8] {
        let digits = hex.compactMap(\.hexDigitValue)
        return stride(from: 1, to: digits.count, by: 2).map { (index: Int) in
            let high: Int = digits[index - 1] * 16
            return UInt8(high + digits[index])
        }
    }
}
