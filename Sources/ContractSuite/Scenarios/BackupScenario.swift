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
        if let reason = test.permissions.objection(to: .cluster) {
            return test.skip("backups are made and restored", because: reason)
        }
        // A task without account header belongs to the system account.
        // The real server accepts a key only with the header of its own account.
        let system = test.callers.login == nil ? admin : admin.authenticated(by: admin.authentication, account: 1)
        let caller = test.callers.login == nil ? "an admin key" : "the operator"
        let backup = try await test.check("\(caller) can make a backup and read its task", "backupDatabase") {
            try test.requireTasks()
            let ticket = try await system.backupDatabase()
            let task = try await finished(ticket.requestID, system, test)
            try test.expectEqual(task.requestID, ticket.requestID, "requestId")
            return task
        }
        if backup != nil {
            try await test.check("the progress shows a finished backup", "getBackupRestoreProgress") {
                let progress = try await system.getBackupRestoreProgress()
                try test.expectEqual(progress.progress, 100, "progress")
                try test.expect(!progress.backupPath.isEmpty, "the path of the backup")
            }
        }
        try await test.check("\(caller) can back up to a named file", "backupDatabaseToFile") {
            try await finished(system.backupDatabaseToFile("contract-suite.db").requestID, system, test)
        }
        if backup != nil { try await restore(system, test) }
        try await refusals(system, test)
    }

    private static func finished(_ task: String, _ system: Scheduler0, _ test: TestContext) async throws -> AsyncTask {
        do {
            return try await test.finishedTask(task, by: system)
        } catch Scheduler0Error.taskFailed(let failed) where failed.output.contains("S3Bucket is not defined") {
            throw test.skipped(because: "the server has no S3 bucket for backups")
        }
    }

    private static func restore(_ system: Scheduler0, _ test: TestContext) async throws(Stop) {
        try await test.check("a restore brings back the rows of the backup, and no later ones", "restoreDatabase") {
            let before = try await test.project("before")
            let output = try await finished(system.backupDatabase().requestID, system, test).output
            // The output ends with the file's path, or with its key if the server has a bucket.
            guard let label = output.firstRange(of: "s3Key: ") ?? output.firstRange(of: "path: ") else {
                throw test.skipped(because: "the task of the backup does not name its file")
            }
            let after = try await test.project("after")
            let ticket = try await system.restoreDatabase(from: String(output[label.upperBound...]))
            _ = try? await system.waitForTask(ticket.requestID, atMost: .seconds(10))
            _ = try await test.client.getProject(before.id)
            try await test.refused(404) { () throws(Scheduler0Error) in try await test.client.getProject(after.id) }
            try await test.client.deleteProject(before.id, deletedBy: "contract suite")
        }
    }

    private static func refusals(_ system: Scheduler0, _ test: TestContext) async throws(Stop) {
        for (operation, url, field) in [
            ("backupDatabaseToFile", "/cluster/backup-to-file", "destPath"),
            ("restoreDatabase", "/cluster/restore", "filePath"),
        ] {
            try await test.check("\(operation) without \(field) is refused", operation) {
                try test.expect(try await test.raw("POST", url, [:], as: .client(system)), status: 400)
            }
            try await test.check("\(operation) does not leave its folder", operation) {
                // No such folder exists, so a server that accepts the path can neither read nor write the file.
                let body = JSON.object([field: .string("../\(test.unique("no-such-folder"))/backup.db")])
                try test.expect(try await test.raw("POST", url, body, as: .client(system)), status: 400)
            }
        }
    }
}
