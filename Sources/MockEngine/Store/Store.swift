import CScheduler0SQLite

/// A world's SQLite database, in a file or in memory.
///
/// A store in a file has one connection. A store in memory keeps only its ``Pages``, and borrows one of the
/// ``Connections`` for each access. Every statement goes through `Database+Statements.swift`.
package final class Store {
    private let path: String?
    package var isInMemory: Bool { path == nil }
    private let blank: EmptyDatabase
    /// The file's connection, or the one that a store in memory has borrowed during an access.
    private var connection: Database?
    /// The data of a store in memory. During an access it is moved into the connection.
    private var pages: Pages
    /// A store reserves a connection while its indexes differ from those of the empty database.
    private var reservation: Connections.Reservation?
    /// The number of pages when the file was opened or the contents were copied from another store.
    private var pageCount: Int64 = 0
    /// The offset from the connection's change count to this store's, because a connection may serve many stores.
    private var otherChanges: Int64 = 0

    /// Opens the file at `path`, or a database in memory, and brings its tables up to date.
    package init(path: String?, _ blank: EmptyDatabase) throws {
        self.blank = blank
        self.path = path
        pages = blank.pages
        guard let path else { return }
        try DataFile.check(path: path)
        DataFile.createIfMissing(path: path)
        let db = try Database(path: path)
        connection = db
        try DataFile.check(db, blank.schema)
        // A copy needs pages of one size, and a file that was restored from a dump has another.
        if try db.count("PRAGMA page_size") != Pages.size {
            try db.script("PRAGMA journal_mode = DELETE; PRAGMA page_size = \(Pages.size); VACUUM")
        }
        try db.useLog()
        // The cache is large because a busy world changes thousands of pages at one instant.
        try db.script("PRAGMA cache_size = -32000")
        try blank.schema.migrate(db)
        db.refuseCommitsToLostFile()
        try countPages()
        // Opening may wait long for a lock. Later waits would block a thread that serves other worlds, so statements
        // fail quickly and the request is retried.
        db.wait(milliseconds: 20)
    }

    /// Why a database could not be opened, without the SQL.
    package static func reason(_ error: any Error) -> String { (error as? DatabaseError)?.message ?? "\(error)" }

    package var lostFileError: DatabaseError? { isInMemory ? nil : connection?.lostFileError }

    package var schema: Schema { blank.schema }

    /// The number of rows written since the store was opened or cleared.
    package var totalChanges: Int64 { otherChanges + (connection?.totalChanges ?? 0) }

    /// Whether the store has had so many writes, or began with so many pages, that a statement may be slow.
    package var isLarge: Bool { totalChanges > 100_000 || pageCount > 20_000 }

    private func countPages() throws {
        pageCount = try connection?.count("PRAGMA page_count") ?? Int64(pages.byteCount / Pages.size)
    }

    /// Runs `body` with the connection, which it must not keep. This does not begin a transaction.
    package func access<T>(_ body: (Database) throws -> T) throws -> T {
        if let connection { return try body(connection) }
        guard isInMemory else { throw DatabaseError(code: SQLITE_MISUSE, message: "the database is closed") }
        let db = try blank.connections.lend(&pages, from: reservation)
        connection = db
        otherChanges -= db.totalChanges
        defer {
            otherChanges += db.totalChanges
            connection = nil
            let isShared = db.memory?.pages.definitions === blank.pages.definitions
            reservation = isShared ? nil : reservation ?? blank.connections.reserve()
            blank.connections.takeBack(db, &pages, into: reservation)
        }
        return try body(db)
    }

    // MARK: Closing, clearing and copying

    /// Checkpoints and closes a file. Throws if another process or a full disk keeps data in the log, or if the
    /// file is gone.
    package func close() throws {
        guard !isInMemory, let db = connection else { return }
        connection = nil
        if let error = db.lostFileError { throw error }
        db.wait(milliseconds: 500)
        let code = sqlite3_wal_checkpoint_v2(db.connection, "main", SQLITE_CHECKPOINT_TRUNCATE, nil, nil)
        guard code == SQLITE_OK else { throw db.failure(code, nil) }
    }

    /// See ``WorldsFile/rest()``.
    package func rest() -> Bool { connection?.rest() ?? true }

    /// Empties all tables.
    package func clear() throws {
        if let lostFileError { throw lostFileError }
        if let connection { try blank.clear(connection) } else { pages = blank.pages }
        otherChanges -= totalChanges
        pageCount = 0
    }

    /// A store in memory with the same contents.
    package func copied() throws -> Store {
        let copy = try Store(path: nil, blank)
        try copy.take(from: self)
        return copy
    }

    /// Replaces the contents with a copy of another store's. If the copy fails, nothing changes.
    package func take(from other: Store) throws {
        if let lostFileError { throw lostFileError }
        if connection == nil, other.connection == nil {
            (pages, otherChanges) = (other.pages, other.otherChanges)
        } else {
            try access { db in try other.access { source in try source.copy(to: db) } }
        }
        try countPages()
    }

    /// The data of a store in memory, as a value that any thread may keep.
    package struct Contents: Sendable {
        let pages: Pages
        let changes: Int64

        package var byteCount: Int { pages.byteCount }

        /// An estimate of the memory that is not shared with `other`.
        package func memory(beside other: Contents?) -> Int { pages.memory(beside: other?.pages) }

        /// Returns nil if nothing has changed.
        package func change(of image: String, since earlier: Contents?) -> WorldsFile.Change? {
            let changed = pages.changed(since: earlier?.pages)
            return changed.isEmpty ? nil : .init(image: image, pages: changed, pageCount: byteCount / Pages.size)
        }
    }

    /// Checks contents that were read from a file, and applies the migrations that they lack.
    package func upgraded(_ contents: Contents) throws -> Contents {
        let db = try Database(contents.pages)
        try DataFile.check(db, schema)
        try schema.migrate(db)
        var upgraded = db.memory?.pages ?? contents.pages
        upgraded.shareEqualPages(with: blank.pages)
        if try EmptyDatabase.definitions(in: db) == blank.definitions { upgraded.shareDefinitions(with: blank.pages) }
        return Contents(pages: upgraded, changes: 0)
    }

    /// The current contents, or nil for a file and during an access.
    package var contents: Contents? { connection == nil ? Contents(pages: pages, changes: otherChanges) : nil }

    /// Replaces the contents. Call it only on a store in memory, and not during an access.
    package func take(_ contents: Contents) { (pages, otherChanges) = (contents.pages, contents.changes) }

    /// A copy of the contents, after `change` was applied to that copy.
    ///
    /// - Parameter earlier: A copy with which to share the pages that have not changed. A store in memory does so anyway.
    package func copiedContents(after earlier: Contents?, change: (Database) throws -> Void) throws -> Contents {
        let copy = try copied()
        try copy.access(change)
        if let earlier, !isInMemory { copy.pages.shareEqualPages(with: earlier.pages) }
        return Contents(pages: copy.pages, changes: copy.otherChanges)
    }

    /// A store in memory with these contents.
    package func sibling(holding contents: Contents) throws -> Store {
        let store = try Store(path: nil, blank)
        store.take(contents)
        return store
    }

    /// The size of the pages in use. The file's size would be wrong, because it does not shrink when rows are deleted.
    package func byteCount() throws -> Int {
        try access { db in
            try Int((db.count("PRAGMA page_count") - db.count("PRAGMA freelist_count")) * db.count("PRAGMA page_size"))
        }
    }

    /// Opens a snapshot for a slow reader. Later writes do not affect it.
    package func view() throws -> Database {
        guard let path, lostFileError == nil else { return try Database(copied().pages) }
        let view = try Database(path: path, .readOnly)
        try view.script("BEGIN; SELECT COUNT(*) FROM world")
        return view
    }
}
