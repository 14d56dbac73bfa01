import Foundation
import MockCore
import TestTraits
import Testing
import WireJSON

/// A file that is not one of this program's databases is rejected and left unchanged.
@Suite struct DataFileTests {
    private func refusal(_ path: String) throws -> String {
        do {
            _ = try TestWorld(database: path)
            return "accepted"
        } catch let error as WorldError {
            return error.description.replacingOccurrences(of: path, with: "FILE")
        }
    }

    private func path() throws -> String { try #require(StateTests.database(true)) }

    @Test(arguments: ["x", String(repeating: "precious ", count: 500)])
    func aTextFileIsRejectedAndLeftUnchanged(_ text: String) throws {
        let path = try path()
        try Data(text.utf8).write(to: URL(fileURLWithPath: path))
        #expect(try refusal(path) == "cannot open the database FILE: it is not a database")
        #expect(try String(contentsOfFile: path, encoding: .utf8) == text)
    }

    @Test(
        .needs("python3"),
        arguments: [
            "CREATE TABLE people (a);", "CREATE TABLE accounts (a); CREATE TABLE grdb_migrations (identifier);",
        ])
    func theDatabaseOfAnotherProgramIsLeftAlone(_ sql: String) throws {
        let path = try path()
        try StateTests.sqlite(sql, at: path)
        let before = try Data(contentsOf: URL(fileURLWithPath: path))
        #expect(try refusal(path) == "cannot open the database FILE: it is the database of another program")
        #expect(try Data(contentsOf: URL(fileURLWithPath: path)) == before)
    }

    @Test(.needs("python3")) func aDatabaseOfANewerVersionIsRejected() throws {
        let path = try path()
        _ = try TestWorld(database: path)
        try StateTests.sqlite("INSERT INTO grdb_migrations VALUES ('99 later')", at: path)
        #expect(
            try refusal(path) == "cannot open the database FILE: it was written by a newer version of this program")
    }

    @Test(.needs("python3")) func aFileThatCannotBeUpgradedIsNotTouched() throws {
        let path = try path()
        _ = try TestWorld(database: path)
        try StateTests.sqlite("DELETE FROM grdb_migrations; INSERT INTO grdb_migrations VALUES ('1 tables')", at: path)
        let before = try Data(contentsOf: URL(fileURLWithPath: path))
        let refusal = try refusal(path)
        #expect(refusal.hasPrefix("cannot open the database FILE: upgrading it failed, and its data is unchanged"))
        #expect(try Data(contentsOf: URL(fileURLWithPath: path)) == before)
    }

    @Test func aFolderIsRejectedAsADatabase() throws {
        let path = try path()
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
        #expect(try refusal(path) == "cannot open the database FILE: unable to open database file")
    }

    @Test func anEmptyFileIsAcceptedAsANewDatabase() throws {
        let path = try path()
        try Data().write(to: URL(fileURLWithPath: path))
        #expect(try refusal(path) == "accepted")
    }

    /// A backup must neither overwrite another program's database nor follow a link out of the backup folder.
    @Test(.needs("python3")) func aBackupOverwritesOnlyAnotherBackup() throws {
        let test = try TestWorld()
        let folder = URL(fileURLWithPath: test.world.options.backupDirectory)
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        try StateTests.sqlite("CREATE TABLE people (a);", at: folder.appendingPathComponent("other.db").path)
        let outside = try path()
        try FileManager.default.createSymbolicLink(
            atPath: folder.appendingPathComponent("link.db").path, withDestinationPath: outside)
        func backup(_ name: String) -> JSON {
            let response = test.call("POST", "/cluster/backup-to-file", ["destPath": .string(name)])
            guard let id = response.data["requestId"]?.stringValue else { return .int(Int64(response.status)) }
            return test.call("GET", "/async-tasks/\(id)").data["state"] ?? .null
        }
        #expect(backup("other.db") == 3)
        #expect(backup("link.db") == 400)
        #expect(!FileManager.default.fileExists(atPath: outside))
        #expect(backup("own.db") == 2)
        #expect(backup("own.db") == 2)
        let names = try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted()
        #expect(names == ["link.db", "other.db", "own.db"])
    }
}
