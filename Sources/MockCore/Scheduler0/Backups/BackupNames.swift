import CivilTime
import WireJSON

/// Generates the names of a world's backups, and never repeats one. The folder is not consulted, so a new world's names
/// do not depend on the files of earlier runs.
struct BackupNames {
    let api: Scheduler0
    let db: Database

    /// Each used name is a counter of the store, so that restarts and checkpoints keep it.
    private static let prefix = "backup_named_"

    /// Reserves a name such as `db-20260212-114810.db`, from the time in UTC. The next backup within the same second
    /// gets a name that ends in `-2.db`.
    func take(at now: Instant) throws -> String {
        let digits = now.rfc3339().prefix(19).filter(\.isNumber)
        let stem = "db-\(digits.prefix(8))-\(digits.dropFirst(8))"
        let files = try filesOfTasks()
        let used = try used(with: files)
        var number = 1 + files.count { $0.contains(stem) }
        var name: String { number == 1 ? "\(stem).db" : "\(stem)-\(number).db" }
        while used.contains(name) { number += 1 }
        try remember([name])
        return name
    }

    /// Returns the names used so far. Code that restores the database must pass them to `remember` afterwards.
    func used() throws -> Set<String> { try used(with: filesOfTasks()) }

    private func used(with filesOfTasks: [String]) throws -> Set<String> {
        let remembered = try api.engine.counters(db).map(\.name).filter { $0.hasPrefix(Self.prefix) }
        let names = remembered.map { String($0.dropFirst(Self.prefix.count)) } + filesOfTasks
        return Set(names.filter { $0.hasPrefix("db-") })
    }

    func remember(_ names: Set<String>) throws {
        for name in names.sorted() { try api.engine.setCounter(Self.prefix + name, to: 1, db) }
    }

    private func filesOfTasks() throws -> [String] {
        try db.all("SELECT \(StoredTask.columns) FROM tasks WHERE service = ?", [AsyncTasks.backup]) {
            StoredTask($0).fileName
        }
    }
}

extension StoredTask {
    /// The path that a backup writes or a restore reads, as the client gave it.
    var file: String { (try? JSON.parse(input))?["file"]?.stringValue ?? "" }

    var fileName: String { String(file.split(separator: "/").last ?? "") }
}
