#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// A file that an option tells a command to write.
struct OutputFile {
    let path: String
    /// For messages: `--report`.
    let option: String

    /// Finds out before the run, rather than after it, whether the file can be written.
    func prepare(createsFolder: Bool = true) throws(CommandFailure) {
        let files = FileManager.default
        guard !Self.isFolder(path), !path.hasSuffix("/") else {
            throw .cannotStart("\(option): \(path) is a directory")
        }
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

    /// Replaces a regular file in one step. A symbolic link stays, and a pipe or a device is written through.
    func write(_ text: String) throws(CommandFailure) {
        let type = (try? FileManager.default.attributesOfItem(atPath: target))?[.type] as? FileAttributeType
        let isReplaced = (type ?? .typeRegular) == .typeRegular && !Self.isDescriptor(target)
        do {
            try Data(text.utf8).write(to: URL(fileURLWithPath: target), options: isReplaced ? [.atomic] : [])
        } catch {
            let folder = Self.folder(of: target)
            throw failure(
                Self.isFolder(folder) ? "check permissions and free space" : "there is no directory \(folder)")
        }
    }

    /// Where symbolic links lead, whether or not a file is there.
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

    private static func folder(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    /// Only a folder has a `.` in it.
    private static func isFolder(_ path: String) -> Bool { FileManager.default.fileExists(atPath: "\(path)/.") }
}
