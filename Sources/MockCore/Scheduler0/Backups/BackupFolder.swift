#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

#if canImport(Glibc)
    import Glibc
#endif

/// The folder for backups. Check a client's path with `contains`, so that no file outside it is read or written.
struct BackupFolder {
    private let root: URL

    init(_ path: String) { root = URL(fileURLWithPath: path).standardizedFileURL }

    /// Whether `path`, relative to the folder or absolute, lies inside it.
    func contains(_ path: String) -> Bool {
        guard !path.contains("\0" as Character), !isLinkToNothing(url(path).path) else { return false }
        let resolved = url(path).standardizedFileURL.resolvingSymlinksInPath().path
        let folder = root.resolvingSymlinksInPath().path
        return resolved.hasPrefix(folder + "/")
    }

    /// Whether the path is a dangling symbolic link. Writing through one would create a file wherever it points.
    private func isLinkToNothing(_ path: String) -> Bool {
        let files = FileManager.default
        return (try? files.destinationOfSymbolicLink(atPath: path)) != nil && !files.fileExists(atPath: path)
    }

    func url(_ path: String) -> URL {
        path.hasPrefix("/") ? URL(fileURLWithPath: path) : root.appendingPathComponent(path)
    }

    /// Renames a file to `PATH.1`, or the next free number. A new world repeats the names of an earlier one's backups.
    func setAside(_ path: String) throws {
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG, status.st_size > 0 else { return }
        var number = 1
        while lstat("\(path).\(number)", &status) == 0 { number += 1 }
        guard rename(path, "\(path).\(number)") == 0 else {
            throw Failure(code: errno, action: "keep the earlier file")
        }
    }

    /// Creates the folder and an empty file if they are missing. It makes the system calls directly, because the errors
    /// of Foundation and SQLite do not describe the cause.
    func prepareFile(at path: String) throws {
        var folder = root.path.hasPrefix("/") ? "" : "."
        for name in root.path.split(separator: "/") {
            folder += "/\(name)"
            if access(folder, F_OK) != 0, mkdir(folder, 0o777) != 0, errno != EEXIST {
                throw Failure(code: errno, action: "create the folder \(folder)")
            }
        }
        try DataFile.check(path: path)
        // Only the owner may read the file, because it holds secrets.
        let file = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw Failure(code: errno, action: "open the file") }
        close(file)
    }

    private struct Failure: Error, CustomStringConvertible {
        let code: Int32
        let action: String

        var description: String { "cannot \(action): \(String(cString: strerror(code)).lowercased())" }
    }
}
