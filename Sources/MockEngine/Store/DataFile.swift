#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

#if canImport(Glibc)
    import Glibc
#endif

/// Checks a `--database` file or a backup before it is written to or restored.
package enum DataFile {
    package enum Rejection: Error, CustomStringConvertible {
        case noDatabase, anotherProgram, newerVersion

        package var description: String {
            switch self {
            case .noDatabase: "it is not a database"
            case .anotherProgram: "it is the database of another program"
            case .newerVersion: "it was written by a newer version of this program"
            }
        }
    }

    /// Only the owner may read the file, because it holds secrets. SQLite gives the write-ahead log the same mode.
    package static func createIfMissing(path: String) {
        guard !FileManager.default.fileExists(atPath: path) else { return }
        // If the file cannot be created, SQLite reports the error when it opens it.
        _ = FileManager.default.createFile(atPath: path, contents: nil, attributes: [.posixPermissions: 0o600])
    }

    /// Rejects a file that is neither empty nor a database. SQLite itself would treat a very short file as new.
    package static func check(path: String) throws {
        // If the file cannot be read, SQLite reports the error when it opens it.
        guard let file = fopen(path, "r") else { return }
        defer { fclose(file) }
        var head = [UInt8](repeating: 0, count: 16)
        let count = fread(&head, 1, head.count, file)
        guard count == 0 || head == Array("SQLite format 3\0".utf8) else { throw Rejection.noDatabase }
    }

    /// Rejects a database that another program has written, or that a later release has migrated.
    package static func check(_ db: Database, _ schema: Schema) throws {
        let tables = Set(try db.all("SELECT name FROM sqlite_master WHERE type = 'table'") { $0[0] as String })
        // A crash during the first migration leaves only the table of migrations.
        guard tables.isSubset(of: [Schema.marks]) || tables.isSuperset(of: ["world", "schedules"]) else {
            throw Rejection.anotherProgram
        }
        if try schema.isSuperseded(db) { throw Rejection.newerVersion }
    }
}
