import CScheduler0SQLite

/// What ties a database to its ``WorldsFile``. It is the `user_version` in the database's header, where no reset or
/// restore changes it.
package struct Stamp: Equatable {
    /// The worlds file has this number too. It is 0 in the files of releases before 0.14.0.
    var number: Int64
    /// Whether the database may have had writes that the history in the worlds file lacks.
    package var isAhead: Bool

    fileprivate var statement: String { "PRAGMA user_version = \(number << 1 | (isAhead ? 1 : 0))" }
}

extension Database {
    func readStamp() throws -> Stamp {
        let value = try count("PRAGMA user_version")
        return Stamp(number: value >> 1, isAhead: value & 1 == 1)
    }

    func write(_ new: Stamp) throws {
        guard new != stamp else { return }
        try script(new.statement)
        stamp = new
    }

    /// It does not come from a world's seed, because two databases with the same seed must differ.
    func newStampNumber() throws -> Int64 { try count("SELECT (random() & ((1 << 30) - 1)) | 1") }

    /// This database with another's stamp, or a temporary copy if it is read-only. A copy replaces the whole header in
    /// one transaction, so the stamp has to be in its source.
    func stamped(like target: Database) throws -> Database {
        guard let stamp = target.stamp else { return self }
        var source = self
        if sqlite3_db_readonly(connection, "main") == 1 {
            source = try Database(path: "")
            try copy(to: source)
        }
        try source.script("\(stamp.statement); PRAGMA application_id = \(target.count("PRAGMA application_id"))")
        return source
    }
}

extension Store {
    /// This is nil unless the store is tied to a worlds file.
    package var stamp: Stamp? { isInMemory ? nil : try? access { $0.stamp } }

    /// See ``Stamp/isAhead``.
    package func setAhead(_ isAhead: Bool) throws {
        guard let stamp else { return }
        try access { try $0.write(Stamp(number: stamp.number, isAhead: isAhead)) }
    }
}
