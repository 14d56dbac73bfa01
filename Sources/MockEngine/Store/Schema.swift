/// The migrations that create a world's tables, for the engine and for the APIs. A database records the identifier
/// (`mark`) of each migration that was applied to it.
package final class Schema: Sendable {
    /// Never edit a released migration: add a new one.
    private let migrations: [Migration]

    package struct Migration {
        package let mark: String
        package let sql: [String]

        package init(mark: String, sql: [String]) { (self.mark, self.sql) = (mark, sql) }
    }

    package init(_ migrations: [Migration]) { self.migrations = migrations }

    /// Applies the migrations that the database lacks.
    package func migrate(_ db: Database) throws {
        try db.script("CREATE TABLE IF NOT EXISTS \(Self.marks) (identifier TEXT NOT NULL PRIMARY KEY)")
        let seen = try Self.seen(by: db)
        for migration in migrations where !seen.contains(migration.mark) {
            try db.transaction {
                for sql in migration.sql { try db.script(sql) }
                try db.run("INSERT INTO \(Self.marks) (identifier) VALUES (?)", [migration.mark])
            }
        }
    }

    /// Whether the database has all of this release's migrations, and no others.
    package func isCurrent(_ db: Database) throws -> Bool { try Self.seen(by: db) == Set(migrations.map(\.mark)) }

    /// Whether the database has migrations that this release does not know.
    package func isSuperseded(_ db: Database) throws -> Bool {
        try !Self.seen(by: db).subtracting(Self.format1).isSubset(of: migrations.map(\.mark))
    }

    /// The table of applied migrations. It keeps the name that the first release's files use.
    package static let marks = "grdb_migrations"

    package static func seen(by db: Database) throws -> Set<String> {
        guard try db.count("SELECT COUNT(*) FROM sqlite_master WHERE name = ?", [marks]) > 0 else { return [] }
        return Set(try db.all("SELECT identifier FROM \(marks)") { $0[0] as String })
    }

    /// The name prefix that is reserved for indexes that are created on demand.
    package static let optionalIndexes = "list_"

    /// The migrations of the first release. Its files are converted to `initial` before a store opens them.
    private static let format1: Set<String> = ["1 tables", "2 indexes of lists on demand"]

    package static func isFormat1(_ db: Database) throws -> Bool { try !seen(by: db).isDisjoint(with: format1) }

    /// The schema with only its first migration.
    package var initial: Schema { Schema(Array(migrations.prefix(1))) }
}
