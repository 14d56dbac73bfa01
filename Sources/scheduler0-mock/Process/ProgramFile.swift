import WireJSON

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The file of a command that the system could not start.
struct ProgramFile {
    let path: String
    private let firstLine: ArraySlice<UInt8>

    /// Looks the name up in `PATH`, unless it has a slash. Returns nil if there is no such executable file.
    init?(_ name: String) {
        let folders = (Environment.ofProcess.variables["PATH"] ?? "/bin:/usr/bin")
            .split(separator: ":", omittingEmptySubsequences: false)
        let paths = name.contains("/") ? [name] : folders.map { "\($0.isEmpty ? "." : $0)/\(name)" }
        guard let path = paths.first(where: Self.isExecutableFile), let file = fopen(path, "r") else { return nil }
        defer { fclose(file) }
        var bytes = [UInt8](repeating: 0, count: 256)
        let count = fread(&bytes, 1, bytes.count, file)
        self.path = path
        firstLine = bytes.prefix(count).prefix { $0 != UInt8(ascii: "\n") }
    }

    private static func isExecutableFile(_ path: String) -> Bool {
        var file = stat()
        return stat(path, &file) == 0 && file.st_mode & S_IFMT == S_IFREG && access(path, X_OK) == 0
    }

    /// A program for another system is not.
    var isText: Bool { !firstLine.contains(0) }

    /// Explains an error that is about the file's interpreter, although the system's message seems to be about the file.
    func cause(of error: Int32) -> String? {
        guard [ENOENT, EACCES, ENOTDIR].contains(error) else { return nil }
        guard firstLine.starts(with: "#!".utf8) else {
            return error == ENOENT ? "the file exists, but the dynamic loader that it needs does not" : nil
        }
        let word = firstLine.dropFirst(2).split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }.first ?? []
        let name = JSON.string(String(decoding: word, as: UTF8.self)).text
        if word.last == UInt8(ascii: "\r") {
            return "its first line names the interpreter \(name); save the script with Unix line endings"
        }
        let exists = access(String(decoding: word, as: UTF8.self), F_OK) == 0
        return "its first line names the interpreter \(name), which \(exists ? "cannot be run" : "does not exist")"
    }
}
