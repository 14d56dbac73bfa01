import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks backups and restores, and waits for their tasks to finish. Read in source: server-behaviour 12.
enum BackupScenario {
    static let scenario = Scenario("backups", "backup, restore and their progress") { test async throws(Stop) in
        guard let admin = test.callers.admin else { return test.skip("backups are made", because: SkipReason.noAdmin) }
        try await test.check("the progress of backups can always be read", "getBackupRestoreProgress") {
            _ = try await admin.getBackupRestoreProgress()
        }
        guard test.callers.mayHarm else {
            return test.skip("backups are made and restored", because: SkipReason.harmful)
        }
        // A task without account header belongs to the system account.
        // The real server accepts a key only with the header of its own account.
        let system = test.callers.login == nil ? admin : admin.authenticated(by: admin.authentication, account: 1)
        let caller = test.callers.login == nil ? "an admin key" : "the operator"
        let path = try await test.check("\(caller) can make a backup and read its task", "backupDatabase") {
            try test.requireTasks()
            let ticket = try await system.backupDatabase()
            let task = try await test.finishedTask(ticket.requestID, by: system)
            try test.expectEqual(task.requestID, ticket.requestID, "requestId")
            let progress = try await system.getBackupRestoreProgress()
            try test.expectEqual(progress.progress, 100, "progress")
            try test.expect(!progress.backupPath.isEmpty, "the path of the backup")
            return progress.backupPath
        }
        try await test.check("\(caller) can back up to a named file", "backupDatabaseToFile") {
            let ticket = try await system.backupDatabaseToFile("contract-suite.db")
            try await test.finishedTask(ticket.requestID, by: system)
        }
        for (operation, url, field) in [
            ("backupDatabaseToFile", "/cluster/backup-to-file", "destPath"),
            ("restoreDatabase", "/cluster/restore", "filePath"),
        ] {
            try await test.check("\(operation) without \(field) is refused", operation) {
                try test.expect(try await test.raw("POST", url, [:], as: .client(system)), status: 400)
            }
            try await test.check("\(operation) does not leave its folder", operation) {
                let body = JSON.object(JSONObject([(key: field, value: "../../../etc/passwd")]))
                try test.expect(try await test.raw("POST", url, body, as: .client(system)), status: 400)
            }
        }
        guard let path else { return }
        try await test.check(
            "a restore brings back the rows of the backup, and no later ones", "restoreDatabase"
        ) {
            let before = try await test.client.createProject(
                ProjectCreate(name: test.unique(), description: "before", createdBy: test.author))
            let backup = try await system.backupDatabase()
            try await test.finishedTask(backup.requestID, by: system)
            let file = try await system.getBackupRestoreProgress().backupPath
            let after = try await test.client.createProject(
                ProjectCreate(name: test.unique(), description: "after", createdBy: test.author))
            let ticket = try await system.restoreDatabase(from: file.isEmpty ? path : file)
            _ = try? await system.waitForTask(ticket.requestID, atMost: .seconds(10))
            _ = try await test.client.getProject(before.id)
            try await test.refused(404) { () throws(Scheduler0Error) in try await test.client.getProject(after.id) }
            try await test.client.deleteProject(before.id, deletedBy: "contract suite")
        }
    }
}
