/// Detects and validates the encoding of a text file.
enum TextEncoding {
    private static let otherFormats: [(signature: [UInt8], reason: String)] = [
        ([0x50, 0x4B, 0x03, 0x04], "this is a zip archive; extract it first"),
        ([0x1F, 0x8B], "this is a gzip archive; decompress it first"),
        ([0x28, 0xB5, 0x2F, 0xFD], "this is a zstd archive; decompress it first"),
        ([0xFD, 0x37, 0x7A, 0x58], "this is an xz archive; decompress it first"),
        (Array("BZh".utf8), "this is a bzip2 archive; decompress it first"),
        (Array("SQLite format 3".utf8), "this is a SQLite database, not a text file"),
        ([0xFF, 0xFE, 0, 0], "this is UTF-32; save it as UTF-8"),
        ([0, 0, 0xFE, 0xFF], "this is UTF-32; save it as UTF-8"),
    ]

    /// Calls `body` with valid UTF-8 that has no byte order mark. UTF-8 input is not copied.
    static func withUTF8<Value>(
        _ raw: UnsafeRawBufferPointer, _ body: (UnsafeRawBufferPointer) throws -> Value
    ) throws -> Value {
        for format in otherFormats where raw.starts(with: format.signature) { throw InputError(format.reason) }
        if raw.count >= 2 {
            // Without a byte order mark, the first character is ASCII in JSON and YAML, so one of its bytes is zero.
            switch (raw[0], raw[1]) {
            case (0xFF, 0xFE), (1..., 0): return try transcoded(raw, highByte: 1).withUnsafeBytes(body)
            case (0xFE, 0xFF), (0, 1...): return try transcoded(raw, highByte: 0).withUnsafeBytes(body)
            default: break
            }
        }
        let bytes = UnsafeRawBufferPointer(rebasing: raw.dropFirst(raw.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0))
        try validateUTF8(bytes)
        return try body(bytes)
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

    private static func validateUTF8(_ bytes: UnsafeRawBufferPointer) throws(InputError) {
        let count = bytes.count
        var offset = 0
        while offset < count {
            guard bytes[offset] >= 0x80 else {
                offset += 1
                continue
            }
            var parser = UTF8.ForwardParser()
            var rest = bytes[offset...].makeIterator()
            guard case .valid(let scalar) = parser.parseScalar(from: &rest) else {
                let byte = String(bytes[offset], radix: 16, uppercase: true)
                throw InputError(place: place(of: offset, in: bytes), "byte 0x\(byte) is not UTF-8; save it as UTF-8")
            }
            offset += scalar.count
        }
    }

    private static func transcoded(_ raw: UnsafeRawBufferPointer, highByte: Int) throws(InputError) -> [UInt8] {
        try InputKind(name: "UTF-16 text", limitMiB: 512).checkSize(raw.count)
        func unit(at offset: Int) -> UInt16 { UInt16(raw[offset + highByte]) << 8 | UInt16(raw[offset + 1 - highByte]) }
        let units = stride(from: unit(at: 0) == 0xFEFF ? 2 : 0, to: raw.count - 1, by: 2).lazy.map(unit)
        var bytes: [UInt8] = []
        bytes.reserveCapacity(raw.count / 2)
        let isInvalid = transcode(units.makeIterator(), from: UTF16.self, to: UTF8.self, stoppingOnError: true) {
            bytes.append($0)
        }
        guard !isInvalid, raw.count.isMultiple(of: 2) else {
            throw InputError(place: bytes.withUnsafeBytes { place(of: $0.count, in: $0) }, "invalid UTF-16")
        }
        return bytes
    }
}
