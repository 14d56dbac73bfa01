package import WireJSON

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The contents of a file or pipe that the user named.
package struct InputFile: Sendable {
    package let name: String
    private let kind: InputKind
    private let bytes: [UInt8]

    package init(bytes: [UInt8], name: String, kind: InputKind) {
        (self.bytes, self.name, self.kind) = (bytes, name, kind)
    }

    /// Reads `path` to its end, within the size limit of `kind`.
    package init(path: String, kind: InputKind) throws(InputError) {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw Self.unreadable(path) }
        defer { close(descriptor) }
        var status = stat()
        guard fstat(descriptor, &status) == 0 else { throw Self.unreadable(path) }
        try kind.checkSize(Int(status.st_size), file: path)
        var bytes: [UInt8] = []
        bytes.reserveCapacity(Int(status.st_size))
        var chunk = [UInt8](repeating: 0, count: 64 << 10)
        while true {
            let count = chunk.withUnsafeMutableBytes { read(descriptor, $0.baseAddress, $0.count) }
            if count == 0 { break }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw Self.unreadable(path) }
            // A pipe has no size until it has been read.
            try kind.checkSize(bytes.count + count, file: path)
            bytes += chunk[..<count]
        }
        self.init(bytes: bytes, name: path, kind: kind)
    }

    /// Whether `path` leads to a regular file, which unlike a pipe can be read again.
    package static func isRegular(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
    }

    /// A string that is the same for every path to one file in one folder. A link from another folder differs, because
    /// the relative paths in the file lead elsewhere from there.
    package static func identity(of path: String) throws(InputError) -> String {
        var (file, folder) = (stat(), stat())
        let folderPath = path.lastIndex(of: "/").map { String(path[...$0]) } ?? "."
        guard stat(path, &file) == 0, stat(folderPath, &folder) == 0 else { throw unreadable(path) }
        return "\(folder.st_dev):\(folder.st_ino)/\(file.st_dev):\(file.st_ino)"
    }

    /// The whole document.
    ///
    /// - Parameter warn: Receives a sentence for each value that YAML probably reads otherwise than it was meant.
    package func json(warn: (String) -> Void = { _ in }) throws(InputError) -> JSON {
        do {
            return try withText { text in
                // YAML in flow style starts like JSON.
                guard kind.allowsYAML, !text.isYAML, name.hasSuffix(".yaml") || name.hasSuffix(".yml") else {
                    return try text.json { warn("\(name): \($0)") }
                }
                if let json = try? text.json() { return json }
                return try YAMLReader(text.bytes).document { warn("\(name): \($0)") }
            }
        } catch {
            throw error as? InputError ?? InputError(file: name, "\(error)")
        }
    }

    /// The line and column of the value at a JSON pointer, or of its nearest ancestor that exists.
    package func place(of pointer: String) -> String? { try? withText { $0.place(of: pointer) } }

    /// Gives access to the text, for readers that parse a large file piece by piece.
    package func withText<Value>(_ body: (InputText) throws -> Value) throws -> Value {
        do {
            return try bytes.withUnsafeBytes { try InputText.decoding($0, as: kind, body) }
        } catch var error as InputError {
            error.file = name
            throw error
        }
    }

    private static func unreadable(_ path: String) -> InputError {
        let code = errno
        let reason = code == ENOENT ? "there is no such file" : String(cString: strerror(code)).lowercased()
        return InputError("\(path) cannot be read: \(reason)")
    }
}
