#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

#if canImport(Glibc)
    import Glibc
#endif

/// The file behind `--database`, and backups: looked at before anything is written or taken over.
package enum DataFile {
    package enum Fault: Error, CustomStringConvertible {
        case noDatabase, anotherProgram, newerVersion

        package var description: String {
            switch self {
            case .noDatabase: "it is not a database"
            case .anotherProgram: "it is the database of another program"
            case .newerVersion: "it was written by a newer version of this program"
            }
        }
    }

    /// Secrets stand in these files: only their owner may read them. SQLite gives its log the mode of the file.
    package static func createIfMissing(path: String) {
        guard !FileManager.default.fileExists(atPath: path) else { return }
        // What cannot be made is for SQLite to tell.
        _ = FileManager.default.createFile(atPath: path, contents: nil, attributes: [.posixPermissions: 0o600])
    }

    /// Refuses a file that is neither empty nor a database. (SQLite itself would take a short one for new.)
    package static func check(path: String) throws {
        // What cannot be read at all is for SQLite to tell.
        guard let file = fopen(path, "r") else { return }
        defer { fclose(file) }
        var head = [UInt8](repeating: 0, count: 16)
        let count = fread(&head, 1, head.count, file)
        guard count == 0 || head == Array("SQLite format 3\0".utf8) else { throw Fault.noDatabase }
    }

    /// Refuses a database that is neither empty nor ours, or that a later version has changed.
    package static func check(_ db: Database, _ schema: Schema) throws {
        let tables = Set(try db.all("SELECT name FROM sqlite_master WHERE type = 'table'") { $0[0] as String })
        // The list of migrations may stand alone: a crash before the first of them was done.
        guard tables.isSubset(of: [Schema.marks]) || tables.isSuperset(of: ["world", "schedules"]) else {
            throw Fault.anotherProgram
        }
        if try schema.isSuperseded(db) { throw Fault.newerVersion }
    }
}
