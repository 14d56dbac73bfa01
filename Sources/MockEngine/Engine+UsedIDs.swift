/// Keeps the IDs of rows that an undo has discarded from being used again. They are counters of the store.
extension Engine {
    private static let usedIDPrefix = "used_id_of_"

    /// The highest ID that a table has or had.
    package func lastID(of table: String, _ db: Database) throws -> Int64 {
        max(usedIDs[table] ?? 0, try db.count("SELECT MAX(id) FROM \(table)"))
    }

    /// The ID for a new row, or nil if the one that SQLite chooses is right.
    package func newID(in table: String, _ db: Database) throws -> Int64? {
        usedIDs[table] == nil ? nil : try lastID(of: table, db) + 1
    }

    /// Stores those of the IDs that are higher than any in `db`. They apply after the next reload.
    package func keep(usedIDs: [String: Int64], _ db: Database) throws {
        for (table, id) in usedIDs.sorted(by: { $0.key < $1.key }) {
            let name = Self.usedIDPrefix + table
            if try id > max(number(name, db), db.count("SELECT MAX(id) FROM \(table)")) { try keep(name, id, db) }
        }
    }

    func reloadUsedIDs(_ db: Database) throws {
        let rows = try db.all("SELECT name, value FROM world WHERE name GLOB 'used_id_of_*'") { row in
            (String((row[0] as String).dropFirst(Self.usedIDPrefix.count)), row[1] as Int64)
        }
        usedIDs = Dictionary(uniqueKeysWithValues: rows)
    }
}
