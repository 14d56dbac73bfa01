/// Finds the byte ranges of the fields and elements in a large JSON document, so that each can be parsed separately.
///
/// It does not validate the values that it skips. Their syntax errors are found when they are parsed.
public struct JSONSkimmer {
    private let bytes: UnsafeRawBufferPointer
    private var position: Int
    private let end: Int

    private init(_ bytes: UnsafeRawBufferPointer, _ range: Range<Int>) {
        self.bytes = bytes
        position = range.lowerBound
        end = range.upperBound
    }

    /// Returns the key and byte range of each field in order, or nil if the document is not an object.
    public static func members(of bytes: UnsafeRawBufferPointer) throws -> [(key: String, value: Range<Int>)]? {
        var skimmer = JSONSkimmer(bytes, 0..<bytes.count)
        var members: [(key: String, value: Range<Int>)] = []
        let isObject = try skimmer.list(from: "{", to: "}") { skimmer in
            let place = try skimmer.skipValue()
            guard case .string(let key) = try value(of: bytes, in: place) else {
                throw JSONError(message: "a key is not a string", offset: place.lowerBound)
            }
            skimmer.skipBlanks()
            guard skimmer.take(":") else { throw skimmer.unexpected("after object key") }
            members.append((key, try skimmer.skipValue()))
        }
        skimmer.skipBlanks()
        guard !isObject || skimmer.position == skimmer.end else { throw skimmer.unexpected("after top-level value") }
        return isObject ? members : nil
    }

    /// Calls `each` with the byte range of every element of the array in `range`. Returns false if it is not an array.
    public static func elements(
        of bytes: UnsafeRawBufferPointer, in range: Range<Int>, _ each: (Range<Int>) throws -> Void
    ) throws -> Bool {
        var skimmer = JSONSkimmer(bytes, range)
        return try skimmer.list(from: "[", to: "]") { try each($0.skipValue()) }
    }

    /// Parses the value in `range`.
    public static func value(of bytes: UnsafeRawBufferPointer, in range: Range<Int>) throws -> JSON {
        do throws(JSONError) { return try JSON.parse(Array(bytes[range])) } catch {
            throw error.shifted(by: range.lowerBound)
        }
    }

    // MARK: - Steps

    private mutating func list(
        from open: UnicodeScalar, to close: UnicodeScalar, _ item: (inout JSONSkimmer) throws -> Void
    ) throws -> Bool {
        skipBlanks()
        guard take(open) else { return false }
        skipBlanks()
        if take(close) { return true }
        while true {
            try item(&self)
            skipBlanks()
            if take(close) { return true }
            guard take(",") else { throw unexpected("after a value") }
        }
    }

    private mutating func skipValue() throws -> Range<Int> {
        skipBlanks()
        let start = position
        var depth = 0
        scan: while position < end {
            switch bytes[position] {
            case UInt8(ascii: "\""): try skipString()
            case UInt8(ascii: "{"), UInt8(ascii: "["):
                depth += 1
                position += 1
                continue
            case UInt8(ascii: "}"), UInt8(ascii: "]"):
                if depth == 0 { break scan }
                depth -= 1
                position += 1
            case UInt8(ascii: ","), UInt8(ascii: ":"):
                if depth == 0 { break scan }
                position += 1
                continue
            default:
                position += 1
                continue
            }
            if depth == 0 { break scan }
        }
        guard position > start else { throw unexpected("looking for beginning of value") }
        return start..<position
    }

    private mutating func skipString() throws {
        position += 1
        while position < end {
            let byte = bytes[position]
            position += byte == UInt8(ascii: "\\") ? 2 : 1
            if byte == UInt8(ascii: "\"") { return }
        }
        position = end
        throw unexpected("in string")
    }

    private mutating func skipBlanks() {
        while position < end, [0x20, 0x09, 0x0A, 0x0D].contains(bytes[position]) { position += 1 }
    }

    private mutating func take(_ sign: UnicodeScalar) -> Bool {
        guard position < end, UInt32(bytes[position]) == sign.value else { return false }
        position += 1
        return true
    }

    private func unexpected(_ place: String) -> JSONError {
        guard position < end else { return JSONError(message: "unexpected end of JSON input", offset: position) }
        let character = Character(UnicodeScalar(bytes[position]))
        return JSONError(.invalidCharacter, message: "invalid character '\(character)' \(place)", offset: position + 1)
    }
}
