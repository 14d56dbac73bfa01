/// An empty database with a world's tables. It is built once, and every store in memory begins as a copy of it.
package final class EmptyDatabase: Sendable {
    package let schema: Schema
    let pages: Pages
    let connections = Connections()
    /// The statements that empty the tables, in an order that satisfies the foreign keys.
    private let deletions: [String]
    /// The number of tables, indexes and triggers.
    private let objects: Int64
    let definitions: [String]

    package init(_ schema: Schema) throws {
        self.schema = schema
        var pages = Pages()
        let db = try connections.lend(&pages)
        try schema.migrate(db)
        objects = try db.count(Self.countObjects)
        definitions = try Self.definitions(in: db)
        deletions = try db.all(
            "SELECT name FROM sqlite_master WHERE type = 'table' AND name <> ? ORDER BY name = 'sqlite_sequence', rowid DESC",
            [Schema.marks]
        ) { "DELETE FROM \($0[0] as String)" }
        connections.takeBack(db, &pages)
        self.pages = pages
    }

    private static let countObjects = "SELECT COUNT(*) FROM sqlite_master"

    /// Each table, index and trigger with its first page.
    static func definitions(in db: Database) throws -> [String] {
        try db.all("SELECT rootpage || ' ' || COALESCE(sql, name) FROM sqlite_master") { $0[0] }
    }

    /// Empties a database file that has this schema.
    package func clear(_ file: Database) throws {
        guard try isSmall(file) else { return try Database(pages).copy(to: file) }
        try file.transaction { for deletion in deletions { try file.run(deletion) } }
    }

    /// Whether deleting the rows is enough. A large file is faster to overwrite, which also frees its space. A file
    /// with extra list indexes must be overwritten to remove them.
    private func isSmall(_ file: Database) throws -> Bool {
        try file.count("PRAGMA page_count") < 1_000 && file.count(Self.countObjects) == objects
    }
}
