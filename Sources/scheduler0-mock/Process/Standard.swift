import ContractReport

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Standard output or standard error. Writes are not buffered.
struct Standard: Sendable {
    static let output = Standard(descriptor: STDOUT_FILENO)
    static let error = Standard(descriptor: STDERR_FILENO)

    private let descriptor: Int32

    var number: Int32 { descriptor }

    var isTerminal: Bool { isatty(descriptor) == 1 }

    /// Writes text, which may quote a user or a server: terminal escapes and CI commands in it are escaped.
    /// Colours stay when standard output is a terminal.
    @discardableResult
    func write(_ text: String) -> Bool {
        write(Array(PlainText.printable(text, keepingColours: descriptor == STDOUT_FILENO && isTerminal).utf8))
    }

    /// Writes all bytes as they are; returns false when that fails, as it does when nobody reads any more.
    @discardableResult
    func write(_ bytes: [UInt8]) -> Bool {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Self.systemWrite(descriptor, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return false }
            rest = rest.dropFirst(count)
        }
        return true
    }

    #if canImport(Glibc)
        private static let systemWrite = Glibc.write
    #else
        private static let systemWrite = Darwin.write
    #endif
}

/// Ends the process.
func exit(_ code: Int32) -> Never {
    #if canImport(Glibc)
        Glibc.exit(code)
    #else
        Darwin.exit(code)
    #endif
}
