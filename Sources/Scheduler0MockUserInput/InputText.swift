package import WireJSON

/// A JSON or YAML document as valid UTF-8. It borrows its bytes and must not outlive the closure that receives it.
package struct InputText {
    package let bytes: UnsafeRawBufferPointer
    package let isYAML: Bool

    /// Decodes `raw` and calls `body`. A `JSONError` from `body` becomes an `InputError` with line and column.
    package static func decoding<Value>(
        _ raw: UnsafeRawBufferPointer, as kind: InputKind, _ body: (InputText) throws -> Value
    ) throws -> Value {
        try TextEncoding.withUTF8(raw) { bytes in
            guard let first = bytes.first(where: { !isBlank($0) }) else {
                throw InputError("empty; expected \(kind.name)")
            }
            guard first != UInt8(ascii: "`") else {
                throw InputError("it starts with a Markdown fence; remove the ``` lines")
            }
            let text = InputText(bytes: bytes, isYAML: kind.allowsYAML && !"{[/".utf8.contains(first))
            do { return try body(text) } catch let error as JSONError { throw text.explained(error) }
        }
    }

    package var whole: Range<Int> { 0..<bytes.count }

    package func json(warn: (String) -> Void = { _ in }) throws -> JSON {
        try isYAML ? YAMLReader(bytes).document(warn: warn) : value(in: whole)
    }

    // MARK: - JSON, piece by piece

    package func value(in range: Range<Int>) throws(JSONError) -> JSON {
        do throws(JSONError) { return try JSON.parse(rejectingDuplicateKeys: Array(bytes[range])) } catch {
            throw error.shifted(by: range.lowerBound)
        }
    }

    /// Where the fields of the object in `range` are; nil when it is not an object. Their values are not validated.
    package func fields(in range: Range<Int>) throws -> [(key: String, value: Range<Int>)]? {
        let start = range.lowerBound
        let fields: [(key: String, value: Range<Int>)]?
        do {
            fields = try JSONSkimmer.members(of: UnsafeRawBufferPointer(rebasing: bytes[range]))
        } catch let error as JSONError {
            // After a missing quote or bracket, the skimmer fails far beyond the mistake. The full parser names the right
            // position, so its error is preferred, unless the text is too large to parse in memory.
            if range.count < 16 << 20 { _ = try value(in: range) }
            throw error.shifted(by: start)
        }
        var keys: Set<String> = []
        return try fields?.map { key, value in
            guard keys.insert(key).inserted else {
                throw JSONError.duplicate(key, offset: start + value.lowerBound + 1)
            }
            return (key, start + value.lowerBound..<start + value.upperBound)
        }
    }

    // MARK: - Errors

    /// The line and column of the value at a JSON pointer, or of its nearest ancestor that exists.
    package func place(of pointer: String) -> String? {
        let path = pointer.trimmingPrefix("#").split(separator: "/").map {
            JSONPointer.unescaped(String($0)) ?? String($0)
        }
        if isYAML { return try? YAMLReader(bytes).place(of: path) }
        var range = whole
        for step in path {
            var child = (try? fields(in: range))?.first { $0.key == step }?.value
            var index = 0
            _ = try? JSONSkimmer.elements(of: bytes, in: range) { element in
                if index == Int(step) { child = element }
                index += 1
            }
            guard let child else { break }
            range = child
        }
        return TextEncoding.place(of: range.lowerBound, in: bytes)
    }

    private func explained(_ error: JSONError) -> InputError {
        let offset = min(max(0, error.offset - 1), bytes.count - 1)
        let reason =
            switch error.kind {
            case .tooDeep: "nested deeper than 512 levels"
            case .invalidCharacter: "not JSON: " + (commonMistake(at: offset) ?? error.message)
            case .duplicateKey: error.message
            case .other: "not JSON: " + error.message
            }
        return InputError(place: TextEncoding.place(of: offset, in: bytes), reason)
    }

    private func commonMistake(at offset: Int) -> String? {
        guard let scalar = String(decoding: bytes[offset...].prefix(4), as: UTF8.self).unicodeScalars.first else {
            return nil
        }
        switch scalar {
        case "/", "#": return "comments are not allowed"
        case "'": return "strings need double quotes"
        case "}", "]":
            return bytes[..<offset].last { !Self.isBlank($0) } == UInt8(ascii: ",")
                ? "trailing comma before '\(scalar)'" : nil
        default:
            let code = String(scalar.value, radix: 16, uppercase: true)
            return scalar.isASCII ? nil : "invalid character U+\(("00" + code).suffix(max(4, code.count)))"
        }
    }

    private static func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 }
}
