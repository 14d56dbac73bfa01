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

    package let path: String
    /// Tells the user what has become of a file, even if the start then fails.
    let warn: @Sendable (String) -> Void
    private let state = Mutex(State())
    /// Gets an element whenever this file or its database needs ``rest()``.
    package let writes: AsyncStream<Void>
    private let writer: AsyncStream<Void>.Continuation

    private struct State: Sendable {
        /// Any thread may use it while it holds the lock.
        nonisolated(unsafe) var db: Database?
        var stampNumber: Int64 = 0
        var failedWorlds: Set<String> = []
    }

    /// Call this before the database is opened, because it sets aside the logs that belong to other files.
    package init(beside database: String, warn: @escaping @Sendable (String) -> Void) throws {
        let resolved = realpath(database, nil)
        defer { free(resolved) }
        let database = resolved.map { String(cString: $0) } ?? database
        path = database + "-worlds"
        self.warn = warn
        (writes, writer) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
        writer.yield()
        try settleLogs()
    }

    /// Call this while both files are closed. No program then applies a log to a file that has replaced its own.
    package func settleLogs() throws {
        for file in [String(path.dropLast("-worlds".count)), path] { try LeftoverLog(file: file).settle(warn: warn) }
    }

    /// Whether the file exists and is in use.
    package var isOpen: Bool { state.withLock { $0.db != nil } }

    /// The worlds whose last write has failed.
    package var failedWorlds: Set<String> { state.withLock { $0.failedWorlds } }

    func use(stampNumber: Int64) { state.withLock { $0.stampNumber = stampNumber } }

    /// Throws if the file is locked or gone.
    package func checkWritable() throws { try access { db in try db.transaction {} } }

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
        var isWritten = false
        defer { state.withLock { _ = isWritten ? $0.failedWorlds.remove(world) : $0.failedWorlds.update(with: world) } }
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
        isWritten = true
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
    package func close() {
        writer.finish()
        state.withLock { $0.db = nil }
    }

    /// Makes the file complete without its log, unless it is in use. Returns false if this has to be called again.
    package func rest() -> Bool { state.withLock { $0.db?.rest() ?? true } }

    var didLeaveRest: @Sendable () -> Void { { [writer] in writer.yield() } }

    /// Returns nil if there is no file and none is to be created.
    @discardableResult
    func access<Value: Sendable>(creating: Bool = false, _ body: (Database) throws -> Value) throws -> Value? {
        try state.withLock { [path] state in
            var file = stat()
            if state.db == nil, creating || stat(path, &file) == 0 {
                state.db = try Self.open(path, stamp: state.stampNumber)
                state.db?.log.didLeaveRest = didLeaveRest
                didLeaveRest()
            }
            return try state.db.map(body)
        }
    }
}
