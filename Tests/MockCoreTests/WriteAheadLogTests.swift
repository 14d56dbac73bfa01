import Foundation
import Testing

@testable import MockEngine

@Suite struct WriteAheadLogTests {
    /// SQLite's file system `unix-dotfile` has no shared memory, and so no write-ahead log.
    @Test(arguments: ["unix", "unix-dotfile"]) func aCommitFailsOnlyOnceTheFileIsGone(fileSystem: String) throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let db = try Database(path: "file:\(folder.path)/world.db?vfs=\(fileSystem)")
        try db.useLog()
        db.refuseCommitsToLostFile()
        #expect(db.hasLog == (fileSystem == "unix"))
        try db.script("CREATE TABLE numbers (value)")
        try FileManager.default.removeItem(atPath: "\(folder.path)/world.db")
        #expect(throws: DatabaseError.self) { try db.script("INSERT INTO numbers VALUES (1)") }
    }
}
