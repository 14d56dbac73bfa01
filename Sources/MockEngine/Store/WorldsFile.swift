import CScheduler0SQLite
import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The SQLite file beside a `--database` that holds named worlds, snapshots and the copies for an undo. Each of them is
/// an *image*: the pages of a store. The file is created by the first write.
///
/// Named worlds stay in memory and write their changed pages here. A file for each would need three descriptors.
package final class WorldsFile: Sendable {
    /// The pages of an image that differ from those in the file.
    package struct Change {
        let image: String
        let pages: [Pages.Packed]
        let pageCount: Int
    }

    private static let format: Int64 = 1
    private static let tables = """
        CREATE TABLE worlds (name TEXT PRIMARY KEY, is_running INTEGER NOT NULL, history TEXT NOT NULL);
        CREATE TABLE pages (
            world TEXT NOT NULL, image TEXT NOT NULL, number INTEGER NOT NULL, head INTEGER NOT NULL,
            bytes BLOB NOT NULL, PRIMARY KEY (world, image, number)
        );
        PRAGMA user_version = \(format);
        """

    package let path: String
    private let connection = Mutex<Connection?>(nil)

    /// Any thread may use it while it holds the lock.
    private struct Connection: Sendable {
        nonisolated(unsafe) let db: Database
    }

    /// Call this before the database is opened. If that is new, what an earlier one has left beside it is deleted.
    package init(beside database: String) {
        let resolved = realpath(database, nil)
        defer { free(resolved) }
        path = (resolved.map { String(cString: $0) } ?? database) + "-worlds"
        var file = stat()
        guard stat(database, &file) != 0 || file.st_size == 0 else { return }
        for suffix in ["-wal", "-shm", "-journal", ""] { unlink(path + suffix) }
    }

    /// The names of the stored worlds, each with whether it has a job that will run by itself.
    package func worlds() throws -> [(name: String, isRunning: Bool)] {
        try access { try $0.all("SELECT name, is_running FROM worlds") { (name: $0[0], isRunning: $0[1]) } } ?? []
    }

    package func entry(of world: String) throws -> (history: String, images: [String])? {
        let found = try access { db in
            let images = try db.all("SELECT image FROM pages WHERE world = ? AND number = 0", [world]) {
                $0[0] as String
            }
            return try db.first("SELECT history FROM worlds WHERE name = ?", [world]) { ($0[0] as String, images) }
        }
        return found ?? nil
    }

    /// Pass the result through `Store.upgraded` before using it.
    package func read(_ image: String, of world: String) throws -> Store.Contents {
        let query = "SELECT number, head, bytes FROM pages WHERE world = ? AND image = ? ORDER BY number"
        let packed = try access { db in
            try db.all(query, [world, image]) { Pages.Packed(number: $0[0], head: $0[1], bytes: ($0[2] as Blob).bytes) }
        }
        guard let pages = packed.flatMap(Pages.init) else {
            throw DatabaseError(code: SQLITE_CORRUPT, message: "\(path) has a damaged copy of the world \(world)")
        }
        return Store.Contents(pages: pages, changes: 0)
    }

    package func write(
        _ changes: [Change], removing removed: [String], history: String, isRunning: Bool, of world: String
    )
        throws
    {
        try access(creating: true) { db in
            try db.transaction {
                try db.run("INSERT OR REPLACE INTO worlds VALUES (?, ?, ?)", [world, isRunning, history])
                for (image, count) in changes.map({ ($0.image, $0.pageCount) }) + removed.map({ ($0, 0) }) {
                    try db.run(
                        "DELETE FROM pages WHERE world = ? AND image = ? AND number >= ?", [world, image, count])
                }
                for change in changes {
                    for page in change.pages {
                        try db.run(
                            "INSERT OR REPLACE INTO pages VALUES (?, ?, ?, ?, ?)",
                            [world, change.image, page.number, page.head, Blob(bytes: page.bytes)])
                    }
                }
            }
        }
    }

    package func remove(_ world: String) throws {
        try access { db in
            try db.transaction {
                try db.run("DELETE FROM worlds WHERE name = ?", [world])
                try db.run("DELETE FROM pages WHERE world = ?", [world])
            }
        }
    }

    /// Moves the write-ahead log into the file, and closes it.
    package func close() { connection.withLock { $0 = nil } }

    /// Returns nil if there is no file and none is to be created.
    @discardableResult
    private func access<Value: Sendable>(creating: Bool = false, _ body: (Database) throws -> Value) throws -> Value? {
        try connection.withLock { [path] connection in
            var file = stat()
            if connection == nil, creating || stat(path, &file) == 0 {
                connection = Connection(db: try Self.open(path))
            }
            guard let db = connection?.db else { return nil }
            return try body(db)
        }
    }

    private static func open(_ path: String) throws -> Database {
        do {
            try DataFile.check(path: path)
            DataFile.createIfMissing(path: path)
            let db = try Database(path: path)
            try db.script("PRAGMA auto_vacuum = FULL")
            let version = try db.count("PRAGMA user_version")
            if version > format { throw DataFile.Rejection.newerVersion }
            if version == 0, try db.count("SELECT COUNT(*) FROM sqlite_master") > 0 {
                throw DataFile.Rejection.anotherProgram
            }
            try db.useLog()
            if version == 0 { try db.transaction { try db.script(tables) } }
            db.refuseCommitsToLostFile()
            db.wait(milliseconds: 100)
            return db
        } catch {
            throw DatabaseError(code: SQLITE_CORRUPT, message: "\(path): \(Store.reason(error))")
        }
    }
}
