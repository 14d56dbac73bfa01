import Scheduler0API
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// An online copy of the world's database into a file, and back. Read in source: server-behaviour 12 (outputs).
struct Backup {
    let api: Scheduler0
    let db: Database

    private var folder: BackupFolder { BackupFolder(api.options.backupDirectory) }
    private var queue: TaskQueue { TaskQueue(api: api, db: db) }

    /// A backup file stores the ID of the task that wrote it under this key.
    private static let writerKey = "written_by_task"

    func write(_ task: StoredTask) throws {
        let path = folder.url(task.file).path
        do {
            if task.file.hasPrefix("db-") { try folder.setAside(path) }
            try folder.prepareFile(at: path)
            let copy = try Database(path: path)
            try DataFile.check(copy, api.engine.store.schema)
            try db.copy(to: copy)
            try api.engine.keep(Self.writerKey, task.id, copy)
            // A backup is a single file, without the numbers that tie a database to its log and its worlds file.
            try copy.script("PRAGMA journal_mode = DELETE; PRAGMA application_id = 0; PRAGMA user_version = 0")
            try queue.end(task, .success, output: "Backup completed (local only), path: \(path)")
        } catch {
            try queue.fail(task, "backup to \(path) failed: \(Store.reason(error))")
        }
    }

    /// The file is validated first, so that an invalid backup changes nothing.
    func restore(_ task: StoredTask) throws {
        // `any-path-is-restored` accepts the request, but the mock never reads outside its folder.
        guard folder.contains(task.file) else {
            return try queue.fail(task, Problem.backupOutsideFolder(task.file).message)
        }
        let path = folder.url(task.file).path
        guard FileManager.default.fileExists(atPath: path) else {
            return try queue.fail(task, "backup file does not exist: \(path)")
        }
        do {
            let upgrade = DatabaseUpgrade(path: path, schema: api.engine.store.schema, decrypt: api.options.decrypt)
            let copy = try upgrade.readBackup()
            guard try isWorld(copy) else { throw RestoreFailure.noBackup }
            let names = BackupNames(api: api, db: db)
            let usedNames = try names.used()
            let unfinished = try unfinishedBackups(in: copy)
            try api.restoreWorld(copy, db)
            try names.remember(usedNames)
            try settle(unfinished, restoredBy: task)
            try adopt(task)
        } catch {
            try queue.fail(task, "\(path) is not a backup of this server: \(Store.reason(error))")
        }
    }

    /// Whether `copy` has this version's exact schema (apart from list indexes), passes SQLite's integrity check, and
    /// has the values and the account that every world needs.
    private func isWorld(_ copy: Database) throws -> Bool {
        guard try Self.objects(copy) == Self.objects(db), try api.engine.store.schema.isCurrent(copy),
            try copy.first("PRAGMA quick_check(1)", [], { $0[0] as String }) == "ok"
        else { return false }
        let names = ["created_at", "secret_key_number", "raft_index"]
        return try names.allSatisfy { try api.engine.value($0, copy) != nil }
            && copy.count("SELECT COUNT(*) FROM accounts") > 0
    }

    private static func objects(_ db: Database) throws -> Set<String> {
        let objects = try db.all(
            """
            SELECT type || ' ' || name || ' ' || COALESCE(sql, '') FROM sqlite_master
            WHERE NOT (type = 'index' AND name GLOB '\(Schema.optionalIndexes)*')
            """
        ) { $0[0] as String }
        return Set(objects)
    }

    private enum RestoreFailure: Error, CustomStringConvertible {
        case noBackup

        var description: String { "it has no data in a format that this version reads" }
    }

    /// An unfinished backup task in two versions: from the backup file, and from the world just before the restore.
    private typealias UnfinishedBackup = (restored: StoredTask, latest: StoredTask?)

    private func unfinishedBackups(in copy: Database) throws -> [UnfinishedBackup] {
        let tasks = try copy.all(
            "SELECT \(StoredTask.columns) FROM tasks WHERE service = ? AND state < 2 ORDER BY id", [AsyncTasks.backup],
            StoredTask.init)
        return try tasks.map { task in
            (task, try StoredTask.find(task.requestID, db).flatMap { $0.input == task.input ? $0 : nil })
        }
    }

    /// Completes the task that wrote the restored file. Any other backup stays in the queue, unless it has run since
    /// and would now overwrite its own file.
    private func settle(_ unfinished: [UnfinishedBackup], restoredBy restore: StoredTask) throws {
        let tasks = unfinished.map(\.restored)
        let writerID = try api.engine.number(Self.writerKey, db)
        try api.engine.forget(Self.writerKey, db)
        // A backup of version 0.2.0 or earlier does not record its task, so the file name is tried next. The file may
        // have been renamed, so the last resort is the first task.
        let writer = tasks.first { $0.id == writerID } ?? tasks.first { $0.fileName == restore.fileName } ?? tasks.first
        for (task, latest) in unfinished {
            let path = folder.url(task.file).path
            if task.id == writer?.id {
                try db.run("UPDATE tasks SET state = 2, output = 'Backup completed' WHERE id = ?", [task.id])
            } else if let latest {
                if latest.state.hasEnded { try queue.end(task, latest.state, output: latest.output) }
            } else if FileManager.default.fileExists(atPath: path) {
                try queue.fail(task, "backup to \(path) was not resumed after a restore: the file exists")
            }
        }
    }

    /// Marks the restore's task as completed in the restored data, which usually lacks it.
    private func adopt(_ task: StoredTask) throws {
        if let known = try StoredTask.find(task.requestID, db) {
            return try queue.end(known, .success, output: "Restore completed")
        }
        if task.accountID == Accounts.systemID { try Accounts.provideSystemAccount(api: api, db: db) }
        try db.run(
            """
            INSERT INTO tasks (id, request_id, account_id, service, input, output, state, date_created, date_modified)
            SELECT MAX(?, (SELECT COALESCE(MAX(id), 0) + 1 FROM tasks)), ?, id, ?, ?,
                'Restore completed', 2, ?, ? FROM accounts ORDER BY id = ? DESC, id LIMIT 1
            """,
            [
                task.id, task.requestID, task.service, task.input, task.dateCreated, api.engine.clock.now,
                task.accountID,
            ])
    }
}
