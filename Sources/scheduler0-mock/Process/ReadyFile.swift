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

/// The file that tells a script the server's base URL. It is written atomically, so a reader never sees part of it.
struct ReadyFile: Sendable {
    let path: String

    /// Removes the file of an earlier run, so that no script takes this server to be ready too soon.
    func remove() throws(CommandFailure) {
        try OutputFile(path: path, option: "--ready-file").checkReplaceable()
        // `unlink` fails on a directory, whereas FileManager would delete it with all its contents.
        guard unlink(path) == 0 || errno == ENOENT else {
            throw .cannotStart("the ready file \(path) cannot be replaced")
        }
    }

    func write(_ baseURL: String) throws(CommandFailure) {
        do {
            try Data(baseURL.utf8).write(to: URL(fileURLWithPath: path), options: .atomic)
        } catch {
            throw .cannotStart("the ready file \(path) cannot be written")
        }
    }
}
