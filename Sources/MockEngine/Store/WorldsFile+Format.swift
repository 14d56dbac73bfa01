import CScheduler0SQLite

/// Opens a worlds file. Its `user_version` is the number of the migrations that it has.
extension WorldsFile {
    /// Never edit a released migration: add a new one.
    private static let migrations: [@Sendable (Database) throws -> Void] = [
        { db in
            try db.script(
                """
                CREATE TABLE worlds (name TEXT PRIMARY KEY, is_running INTEGER NOT NULL, history TEXT NOT NULL);
                CREATE TABLE pages (
                    world TEXT NOT NULL, image TEXT NOT NULL, number INTEGER NOT NULL, head INTEGER NOT NULL,
                    bytes BLOB NOT NULL, PRIMARY KEY (world, image, number)
                );
                """)
        },
        { db in
            try db.script("CREATE TABLE stamps (number INTEGER PRIMARY KEY); INSERT INTO stamps VALUES (0)")
            try numberEqualNames(db)
        },
    ]

    /// Format 1 could have a world for each Unicode form of one name, of which only one could be reached.
    private static func numberEqualNames(_ db: Database) throws {
        let names = try db.all("SELECT name FROM worlds ORDER BY rowid") { $0[0] as String }
        var (taken, seen) = (Set(names), Set<String>())
        for name in names where !seen.insert(name).inserted {
            let free = (2...).lazy.map { "\(name.prefix(190))-\($0)" }.first { !taken.contains($0) } ?? name
            taken.insert(free)
            try db.run("UPDATE worlds SET name = ? WHERE name = ?", [free, name])
            try db.run("UPDATE pages SET world = ? WHERE world = ?", [free, name])
        }
    }

    /// Opens the file of the database with this stamp. A missing file is created.
    static func open(_ path: String, stamp: Int64) throws -> Database {
        try naming(path) {
            let (db, version) = try connect(path)
            try db.useLog()
            if version < migrations.count {
                try db.transaction {
                    for migration in migrations[version...] { try migration(db) }
                    if version == 0 { try db.run("UPDATE stamps SET number = ?", [stamp]) }
                    try db.script("PRAGMA user_version = \(migrations.count)")
                }
            }
            guard try db.count("SELECT COUNT(*) FROM stamps WHERE number = ?", [stamp]) > 0 else {
                throw DatabaseError(code: SQLITE_CORRUPT, message: "it belongs to another database; restart the server")
            }
            db.refuseCommitsToLostFile()
            db.wait(milliseconds: 100)
            return db
        }
    }

    /// The stamps that a file accepts, and whether it has more than copies for undo. The file is not converted.
    static func summary(of path: String) throws -> (stamps: [Int64], holdsData: Bool) {
        try naming(path) {
            let (db, version) = try connect(path)
            guard version > 0 else { return ([], false) }
            let stamps = try version == 1 ? [0] : db.all("SELECT number FROM stamps") { $0[0] as Int64 }
            return (stamps, try db.count("SELECT EXISTS (SELECT 1 FROM pages WHERE image NOT LIKE 'copy/%')") == 1)
        }
    }

    private static func connect(_ path: String) throws -> (db: Database, version: Int) {
        try DataFile.check(path: path)
        DataFile.createIfMissing(path: path)
        let db = try Database(path: path)
        let version = Int(try db.count("PRAGMA user_version"))
        if version > migrations.count { throw DataFile.Rejection.newerVersion }
        guard version > 0 else {
            guard version == 0, try db.count("SELECT COUNT(*) FROM sqlite_master") == 0 else {
                throw DataFile.Rejection.anotherProgram
            }
            try db.script("PRAGMA auto_vacuum = FULL")
            return (db, 0)
        }
        return (db, version)
    }

    private static func naming<Value>(_ path: String, _ body: () throws -> Value) throws -> Value {
        do { return try body() } catch {
            let code = (error as? DatabaseError)?.code ?? SQLITE_CORRUPT
            throw DatabaseError(code: code, message: "\(path): \(Store.reason(error))")
        }
    }
}
