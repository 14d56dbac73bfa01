/// Reads and restores the counters that cannot be derived from a store's rows, such as the last ID of a table whose
/// newest row was deleted.
extension Engine {
    private static let lastIDPrefix = "last_id_of_"
    /// These have fields of their own in a state document, where they are validated.
    private static let clockValues = ["created_at", "frozen_at", "clock_rate"]

    package func counters(_ db: Database) throws -> [(name: String, value: Int64)] {
        let query = """
            SELECT name, value FROM world WHERE TYPEOF(value) = 'integer'
            UNION ALL SELECT ? || name, seq FROM sqlite_sequence ORDER BY 1
            """
        let all = try db.all(query, [Self.lastIDPrefix]) { (name: $0[0] as String, value: $0[1] as Int64) }
        return all.filter { !Self.clockValues.contains($0.name) }
    }

    package func setCounter(_ name: String, to value: Int64, _ db: Database) throws {
        if name.hasPrefix(Self.lastIDPrefix) {
            let table = String(name.dropFirst(Self.lastIDPrefix.count))
            try db.run("DELETE FROM sqlite_sequence WHERE name = ?", [table])
            try db.run("INSERT INTO sqlite_sequence (name, seq) VALUES (?, ?)", [table, value])
        } else if !Self.clockValues.contains(name) {
            try keep(name, value, db)
        }
    }
}
