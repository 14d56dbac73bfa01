/// The tables of a world with nothing in them, made once for all stores.
package final class Blank: Sendable {
    package let schema: Schema
    let pages: Pages
    let connections = Connections()
    /// What empties each table, those first that point to others.
    private let deletions: [String]
    /// Tables, indexes and triggers.
    private let objects: Int64

    package init(_ schema: Schema) throws {
        self.schema = schema
        var pages = Pages()
        let db = try connections.lend(&pages)
        try schema.migrate(db)
        objects = try db.count(Self.countObjects)
        deletions = try db.all(
            "SELECT name FROM sqlite_master WHERE type = 'table' AND name <> ? ORDER BY name = 'sqlite_sequence', rowid DESC",
            [Schema.marks]
        ) { "DELETE FROM \($0[0] as String)" }
        connections.takeBack(db, &pages)
        self.pages = pages
    }

    private static let countObjects = "SELECT COUNT(*) FROM sqlite_master"

    /// Leaves a data file that has these tables with nothing in them.
    package func clear(_ file: Database) throws {
        guard try isSmall(file) else { return try Database(pages).copy(to: file) }
        try file.transaction { for deletion in deletions { try file.run(deletion) } }
    }

    /// Whether to empty it is faster than to copy the blank, and leaves nothing behind: neither room nor an index of a list
    /// that somebody has asked for.
    private func isSmall(_ file: Database) throws -> Bool {
        try file.count("PRAGMA page_count") < 1_000 && file.count(Self.countObjects) == objects
    }
}
