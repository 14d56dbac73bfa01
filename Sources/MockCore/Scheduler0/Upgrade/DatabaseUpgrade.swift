#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Brings the databases and backups of earlier releases to the current format.
struct DatabaseUpgrade {
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    let path: String
    let schema: Schema
    let decrypt: WorldOptions.Decryption

    /// Converts a `--database` file of format 1 and keeps a copy of the original. Other files are left to `Store`.
    ///
    /// The contents are replaced in one transaction, after the copy is complete, so a crash at any point loses nothing.
    func convertInPlace() throws {
        guard FileManager.default.fileExists(atPath: path) else { return }
        try DataFile.check(path: path)
        let file = try Database(path: path)
        guard try Schema.isFormat1(file) else { return }
        do {
            let converted = try Format1.convert(path: path, schema, decrypt)
            try keepCopy(of: file)
            // The converted file has unencrypted secrets, so only its owner may read it.
            for name in [path, "\(path)-wal"] where FileManager.default.fileExists(atPath: name) {
                // A failure is ignored, because only the owner may change the mode and some file systems have no modes.
                try? FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: name)
            }
            try converted.copy(to: file)
        } catch {
            throw Failure(description: "upgrading it failed, and its data is unchanged: \(Store.reason(error))")
        }
    }

    /// The contents of a backup in the current format. The file is not changed.
    func readBackup() throws -> Database {
        let file = try Database(path: path, .readOnly)
        if try Schema.isFormat1(file) { return try Format1.convert(path: path, schema, decrypt) }
        guard try !schema.isCurrent(file), try !schema.isSuperseded(file), try !Schema.seen(by: file).isEmpty else {
            return file
        }
        let copy = try Database(path: "")
        try file.copy(to: copy)
        try schema.migrate(copy)
        return copy
    }

    /// SQLite makes the copy, because part of the data may still be in the write-ahead log.
    private func keepCopy(of file: Database) throws {
        let files = FileManager.default
        let partial = "\(path).format1-partial"
        try? files.removeItem(atPath: partial)
        defer { try? files.removeItem(atPath: partial) }
        DataFile.createIfMissing(path: partial)
        do {
            let copy = try Database(path: partial)
            try file.copy(to: copy)
            try copy.script("PRAGMA journal_mode = DELETE")
        }
        var (name, number) = ("\(path).format1", 1)
        while files.fileExists(atPath: name) {
            number += 1
            name = "\(path).format1-\(number)"
        }
        try files.moveItem(atPath: partial, toPath: name)
    }
}
