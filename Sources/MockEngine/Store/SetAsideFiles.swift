#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The worlds files or logs that belong to another database than the one beside them. They are named
/// `PATH-worlds-aside-1`, `PATH-worlds-aside-2` and so on.
struct SetAsideFiles {

    /// The path of the file that is in use.
    let path: String

    private var prefix: String { "\(path)-aside-" }

    private func numbers() throws -> [Int32] {
        let start = prefix.lastIndex(of: "/").map(prefix.index(after:)) ?? prefix.startIndex
        let (folder, name) = (String(prefix[..<start]), prefix[start...])
        return try FileManager.default.contentsOfDirectory(atPath: folder.isEmpty ? "." : folder)
            .compactMap { $0.hasPrefix(name) ? Int32($0.dropFirst(name.count)) : nil }.sorted(by: >)
    }

    /// The latest is first.
    func all() throws -> [String] { try numbers().map { "\(prefix)\($0)" } }

    /// Renames the file in use, and returns its new path.
    func add() throws -> String {
        let target = "\(prefix)\(Int(try numbers().first ?? 0) + 1)"
        try Self.move(path, to: target)
        return target
    }

    func takeBack(_ file: String) throws {
        // A deleted file may have left its log, which SQLite would apply to this one.
        try Self.delete(path)
        try Self.move(file, to: path)
    }

    static func exists(_ file: String) -> Bool { FileManager.default.fileExists(atPath: file) }

    static func delete(_ file: String) throws {
        for name in ["-wal", "-shm", "-journal", ""].map({ file + $0 }) where exists(name) {
            try FileManager.default.removeItem(atPath: name)
        }
    }

    /// The file itself goes last, so that the next start finishes a move that a kill has interrupted.
    private static func move(_ file: String, to target: String) throws {
        for suffix in ["-wal", "-shm", "-journal", ""] where exists(file + suffix) {
            try FileManager.default.moveItem(atPath: file + suffix, toPath: target + suffix)
        }
    }
}
