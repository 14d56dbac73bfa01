import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks backups and restores, and waits for their tasks to finish. Read in source: server-behaviour 12.
enum BackupScenario {
    static let scenario = Scenario("backups", "backup, restore and their progress") { test async throws(Stop) in
        guard let admin = test.callers.admin else { return test.skip("backups are made", because: SkipReason.noAdmin) }
        try await test.check("there is always a progress to tell", "getBackupRestoreProgress") {
            _ = try await admin.getBackupRestoreProgress()
        }
        guard test.callers.mayHarm else {
            return test.skip("backups are made and restored", because: SkipReason.harmful)
        }
        // A task without account header belongs to the system account.
        // The real server accepts a key only with the header of its own account.
        let system = test.callers.login == nil ? admin : admin.authenticated(by: admin.authentication, account: 1)
        let path = try await test.check("a backup is made by a task", "backupDatabase") {
            let ticket = try await system.backupDatabase()
            let task = try await system.waitForTask(ticket.requestID, atMost: test.options.taskTimeout)
            try test.expectEqual(task.requestID, ticket.requestID, "requestId")
            let progress = try await system.getBackupRestoreProgress()
            try test.expectEqual(progress.progress, 100, "progress")
            try test.expect(!progress.backupPath.isEmpty, "the path of the backup")
            return progress.backupPath
        }
        try await test.check("a backup goes to a file", "backupDatabaseToFile") {
            let ticket = try await system.backupDatabaseToFile("contract-suite.db")
            _ = try await system.waitForTask(ticket.requestID, atMost: test.options.taskTimeout)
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
            "a backup is restored: what came after it is gone, what was before is back", "restoreDatabase"
        ) {
            let before = try await test.client.createProject(
                ProjectCreate(name: test.unique(), description: "before", createdBy: "contract suite"))
            let backup = try await system.backupDatabase()
            _ = try await system.waitForTask(backup.requestID, atMost: test.options.taskTimeout)
            let file = try await system.getBackupRestoreProgress().backupPath
            let after = try await test.client.createProject(
                ProjectCreate(name: test.unique(), description: "after", createdBy: "contract suite"))
            let ticket = try await system.restoreDatabase(from: file.isEmpty ? path : file)
            _ = try? await system.waitForTask(ticket.requestID, atMost: .seconds(10))
            _ = try await test.client.getProject(before.id)
            try await test.refused(404) { () throws(Scheduler0Error) in try await test.client.getProject(after.id) }
            try await test.client.deleteProject(before.id, deletedBy: "contract suite")
        }
    }
}
