#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// A file that an option tells a command to write.
struct OutputFile {
    let path: String
    /// The option's name for error messages, such as `--report`.
    let option: String
    /// The sources in `InputPaths` whose file this one may replace, because it is a newer version of that file.
    var updates: Set<String> = []

    /// Whether writing would replace the contents of a regular file.
    var hasContents: Bool {
        var file = stat()
        return !Self.isDescriptor(target) && stat(target, &file) == 0 && file.st_mode & S_IFMT == S_IFREG
            && file.st_size > 0
    }

    /// The same for all paths of one file, and nil if writing replaces nothing.
    var identity: String? { Self.isDescriptor(target) ? nil : InputPaths.identity(of: target) }

    /// Finds out before the run, rather than after it, whether the file can be written.
    func prepare(createsFolder: Bool = true) throws(CommandFailure) {
        let files = FileManager.default
        guard !Self.isFolder(path), !path.hasSuffix("/") else {
            throw .cannotStart("\(option): \(path) is a directory")
        }
        try checkReplaceable()
        if files.fileExists(atPath: target) || files.isWritableFile(atPath: path) {
            guard files.isWritableFile(atPath: path) else { throw failure("permission denied") }
            return
        }
        let folder = Self.folder(of: target)
        var existing = folder
        while !files.fileExists(atPath: existing), !["/", "."].contains(existing) {
            existing = Self.folder(of: existing)
        }
        guard Self.isFolder(existing) else { throw failure("\(existing) is not a directory") }
        guard files.isWritableFile(atPath: existing) else { throw failure("permission denied") }
        guard createsFolder, existing != folder else { return }
        do { try files.createDirectory(atPath: folder, withIntermediateDirectories: true) } catch {
            throw failure("the directory \(folder) cannot be created")
        }
    }

    /// Throws if the path leads to a database or to an input of this run.
    func checkReplaceable() throws(CommandFailure) {
        guard !isPartOfOpenDatabase else { throw failure("it is part of an open database; choose another name") }
        guard !isDatabase else { throw failure("it is a database; choose another name") }
        guard let source = InputPaths.sources(of: target).subtracting(updates.union([option])).min() else { return }
        throw failure("it is the input of \(source); choose another name")
    }

    /// Replaces a regular file in one step. A symbolic link stays, and a pipe or a device is written through.
    func write(_ text: String) throws(CommandFailure) {
        try checkReplaceable()
        let data = Data(text.utf8)
        var earlier = stat()
        let exists = stat(target, &earlier) == 0
        do {
            if !exists {
                try data.write(to: url, options: .atomic)
            } else if Self.isDescriptor(target) {
                try append(data)
            } else if earlier.st_mode & S_IFMT != S_IFREG {
                try data.write(to: url)
            } else if try !replace(earlier, with: data) {
                try overwrite(with: data)
            }
        } catch {
            let folder = Self.folder(of: target)
            throw failure(
                Self.isFolder(folder) ? "check permissions and free space" : "there is no directory \(folder)")
        }
    }

    /// Opening `/dev/stdout` anew would empty the log to which it is redirected, so this writes to the open descriptor.
    private func append(_ data: Data) throws {
        guard let match = target.wholeMatch(of: #/(?:/dev|/proc/self)/fd/(\d+)/#), let descriptor = Int32(match.1),
            let file = fdopen(dup(descriptor), "w")
        else { return try data.write(to: url) }
        let written = fwrite(Array(data), 1, data.count, file)
        guard fclose(file) == 0, written == data.count else { throw CocoaError(.fileWriteUnknown) }
    }

    /// Keeps the file's permissions. Returns false if its folder or its mount does not let it be replaced.
    private func replace(_ earlier: stat, with data: Data) throws -> Bool {
        var template = Array("\(Self.folder(of: target))/.scheduler0-mock-XXXXXX".utf8CString)
        let descriptor = mkstemp(&template)
        guard descriptor >= 0 else {
            guard [EACCES, EPERM, EROFS].contains(errno) else { throw CocoaError(.fileWriteUnknown) }
            return false
        }
        defer {
            close(descriptor)
            unlink(template)
        }
        let temporary = String(decoding: template.dropLast().map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
        try data.write(to: URL(fileURLWithPath: temporary))
        // Only root may keep another user as the owner, and some file systems have neither owners nor modes.
        _ = fchown(descriptor, geteuid() == 0 ? earlier.st_uid : geteuid(), earlier.st_gid)
        _ = fchmod(descriptor, earlier.st_mode & 0o777)
        return rename(temporary, target) == 0
    }

    /// Writes in place, and puts the earlier contents back if that fails.
    private func overwrite(with data: Data) throws {
        let earlier = try? Data(contentsOf: url)
        do { try data.write(to: url) } catch {
            try earlier?.write(to: url)
            throw error
        }
    }

    private var isDatabase: Bool {
        hasContents
            && (try? Data(contentsOf: url, options: .alwaysMapped))?.starts(with: "SQLite format 3".utf8) == true
    }

    /// SQLite keeps a `-wal` file beside a database until that is closed cleanly.
    private var isPartOfOpenDatabase: Bool {
        let suffix = ["-wal", "-shm"].first { target.hasSuffix($0) } ?? ""
        let database = String(target.dropLast(suffix.count))
        return [database, "\(database)-wal"].allSatisfy { FileManager.default.fileExists(atPath: $0) }
    }

    private var url: URL { URL(fileURLWithPath: target) }

    /// The path after following symbolic links, whether or not a file exists at it.
    private var target: String {
        var target = path
        for _ in 0..<32 where !Self.isDescriptor(target) {
            guard let next = try? FileManager.default.destinationOfSymbolicLink(atPath: target) else { break }
            target = next.hasPrefix("/") ? next : "\(Self.folder(of: target))/\(next)"
        }
        return target
    }

    /// `/dev/stdout` leads to such a path. The file behind it is open already, and must not be replaced.
    private static func isDescriptor(_ path: String) -> Bool { path.hasPrefix("/proc/") || path.hasPrefix("/dev/fd/") }

    private func failure(_ reason: String) -> CommandFailure {
        .cannotStart("\(option): \(path) cannot be written: \(reason)")
    }

    static func folder(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    /// Appending `/.` gives an existing path only for a directory.
    private static func isFolder(_ path: String) -> Bool { FileManager.default.fileExists(atPath: "\(path)/.") }
}
