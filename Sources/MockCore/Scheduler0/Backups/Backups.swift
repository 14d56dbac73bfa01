import CivilTime
import Scheduler0API
import WireJSON

/// `/cluster/backup` and `/cluster/restore`: real files, carried out by the task queue.
///
/// Documented: README, Backup and Restore.
/// Read in source: server-behaviour 12 (statuses, messages, ownership by account 1).
enum Backups {
    static let handlers: [String: Handler] = [
        "backupDatabase": backup, "backupDatabaseToFile": backupToFile, "restoreDatabase": restore,
        "getBackupRestoreProgress": progress,
    ]

    private static func backup(_ request: Request) throws -> HTTPResponse {
        let name = try BackupNames(api: request.api, db: request.db).take(at: request.now)
        return try start(AsyncTasks.backup, file: name, message: "backup initiated", request)
    }

    /// The Go client 1.4.0 sends `{"destPath": "…"}` to this endpoint.
    private static func backupToFile(_ request: Request) throws -> HTTPResponse {
        let file = try path(request, ["destPath"])
        guard isInFolder(file, request) else { throw Problem.backupOutsideFolder(file) }
        return try start(AsyncTasks.backup, file: file, message: "backup initiated", request)
    }

    /// The body names the file in `filePath`. The Go client 1.4.0 uses `backupPath` instead.
    private static func restore(_ request: Request) throws -> HTTPResponse {
        let file = try path(request, ["filePath", "backupPath"])
        let message = "the real server accepts any path, and loses its data if the file is not a database"
        guard isInFolder(file, request) || request.api.meets(.anyPathIsRestored, message)
        else { throw Problem.backupOutsideFolder(file) }
        return try start(AsyncTasks.restore, file: file, message: "restore initiated", request)
    }

    private static func path(_ request: Request, _ names: [String]) throws -> String {
        guard let sent = request.body else { throw Problem.bodyRequired(second: "invalid request body") }
        guard let json = try? sent.get(), let fields = try? Fields(json, structName: "Backup")
        else { throw Problem.invalidRequestBody }
        let values: [String?] = try names.map { name in
            do { return try fields.text(name) } catch { throw Problem.invalidRequestBody }
        }
        guard let path = values.compactMap(\.self).first else { throw Problem.backupPathRequired }
        return path
    }

    private static func isInFolder(_ path: String, _ request: Request) -> Bool {
        BackupFolder(request.api.options.backupDirectory).contains(path)
    }

    private static func start(_ service: String, file: String, message: String, _ request: Request) throws
        -> HTTPResponse
    {
        let requestID = try AsyncTasks.enqueue(
            service: service, input: ["file": .string(file)], account: try owner(request), request)
        return .success(["status": .string(message), "requestId": .string(requestID)], status: 202)
    }

    /// The account that the task belongs to.
    private static func owner(_ request: Request) throws -> Int64 {
        guard let named = request.account?.id, named != Accounts.systemID else {
            try Accounts.provideSystemAccount(api: request.api, db: request.db)
            return Accounts.systemID
        }
        // A seed may lack the System account.
        guard case .some = try Accounts.level(of: Accounts.systemID, request.db) else { return named }
        return request.api.meets(.backupsBelongToSystem) ? Accounts.systemID : named
    }

    /// Reports the progress of the latest backup or restore. Documented: sdk-behaviour 2 (Go client 1.4.0).
    private static func progress(_ request: Request) throws -> HTTPResponse {
        let last = try request.db.first(
            """
            SELECT \(StoredTask.columns) FROM tasks WHERE service IN (?, ?) ORDER BY id DESC LIMIT 1
            """, [AsyncTasks.backup, AsyncTasks.restore], StoredTask.init)
        guard let last else {
            return .success([
                "operationType": "", "status": "idle", "progress": 0, "message": "", "startTime": nil,
                "endTime": nil, "backupPath": "",
            ])
        }
        let end = last.state.hasEnded ? last.dateModified ?? last.dateCreated : nil
        return .success([
            "operationType": last.service == AsyncTasks.backup ? "backup" : "restore",
            "status": .string(word(last)), "progress": last.state.hasEnded ? 100 : 0,
            "message": .string(last.output), "startTime": .string(last.dateCreated.rfc3339()),
            "endTime": end.map { .string($0.rfc3339()) } ?? .null, "backupPath": .string(last.file),
        ])
    }

    private static func word(_ task: StoredTask) -> String {
        switch task.state {
        case .notStarted, .inProgress: "in-progress"
        case .success: "completed"
        case .failed: "failed"
        }
    }
}
