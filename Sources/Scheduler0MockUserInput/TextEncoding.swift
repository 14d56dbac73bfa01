#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Decodes a text file: UTF-8, or UTF-16 with a byte order mark.
enum TextEncoding {
    /// Calls `body` with valid UTF-8 that has no byte order mark. UTF-8 input is not copied.
    static func withUTF8<Value>(
        _ raw: UnsafeRawBufferPointer, _ body: (UnsafeRawBufferPointer) throws -> Value
    ) throws -> Value {
        guard raw.starts(with: [0xFF, 0xFE]) || raw.starts(with: [0xFE, 0xFF]) else { return try body(utf8(raw)) }
        try InputKind(name: "UTF-16 text", limitMiB: 512).checkSize(raw.count)
        guard raw.count.isMultiple(of: 2), var text = String(bytes: raw, encoding: .utf16) else {
            throw InputError("invalid UTF-16; save it as UTF-8")
        }
        return try text.withUTF8 { try body(utf8(UnsafeRawBufferPointer($0))) }
    }

    /// Returns the bytes after any byte order mark, and throws unless they are text in UTF-8.
    static func utf8(_ raw: UnsafeRawBufferPointer) throws(InputError) -> UnsafeRawBufferPointer {
        let bytes = UnsafeRawBufferPointer(rebasing: raw.dropFirst(raw.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0))
        var validCount = 0
        let text = bytes.prefix { $0 != 0 }.makeIterator()
        _ = transcode(text, from: UTF8.self, to: UTF8.self, stoppingOnError: true) { _ in validCount += 1 }
        guard validCount < bytes.count else { return bytes }
        let byte = String(bytes[validCount], radix: 16, uppercase: true)
        throw InputError(
            place: place(of: validCount, in: bytes),
            "byte 0x\(byte) is not UTF-8 text; save it as UTF-8, or unpack it if it is an archive")
    }

    /// `line 3, column 7` for a byte offset in UTF-8. Columns count Unicode scalars.
    static func place(of offset: Int, in bytes: UnsafeRawBufferPointer) -> String {
        var (line, column, previous) = (1, 1, UInt8(0))
        for byte in bytes.prefix(max(0, offset)) {
            if byte == 0x0D || byte == 0x0A {
                if byte == 0x0D || previous != 0x0D { line += 1 }
                column = 1
            } else if !UTF8.isContinuation(byte) {
                column += 1
            }
            previous = byte
        }
        return "line \(line), column \(column)"
    }

}
