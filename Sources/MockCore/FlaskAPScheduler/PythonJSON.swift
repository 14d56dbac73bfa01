import WireJSON

/// JSON as Python's `json` reads and writes it.
enum PythonJSON {
    /// A leading byte order mark is allowed.
    static func parse(_ bytes: [UInt8]) throws(JSONError) -> JSON {
        let mark: [UInt8] = [0xEF, 0xBB, 0xBF]
        return try JSON.parse(bytes.starts(with: mark) ? Array(bytes.dropFirst(mark.count)) : bytes)
    }

    /// Returns nil for invalid JSON.
    static func read(_ text: String) -> JSON? { try? parse(Array(text.utf8)) }

    /// Writes one line of ASCII with sorted keys, using `": "` and `", "` as separators.
    static func text(_ json: JSON) -> String {
        var text = ""
        write(json, to: &text)
        return text
    }

    private static func write(_ json: JSON, to text: inout String) {
        if CallStack.isLow { return CallStack.extended { write(json, to: &text) } }
        switch json {
        case .null: text += "null"
        case .bool(let value): text += value ? "true" : "false"
        case .int(let value): text += "\(value)"
        case .double(let value): text += number(value)
        case .bigNumber(let digits): text += digits.contains { $0 == "e" || $0 == "E" } ? "Infinity" : digits
        case .string(let string): write(string, to: &text)
        case .array(let elements):
            text += "["
            for (index, element) in elements.enumerated() {
                if index > 0 { text += ", " }
                write(element, to: &text)
            }
            text += "]"
        case .object(let object):
            text += "{"
            let members = object.members.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
            for (index, member) in members.enumerated() {
                if index > 0 { text += ", " }
                write(member.key, to: &text)
                text += ": "
                write(member.value, to: &text)
            }
            text += "}"
        }
    }

    /// Writes a float with a fraction or an exponent, such as `1.0` or `1e+16`, so that it is read back as a float.
    static func number(_ value: Double) -> String {
        let text = "\(value)"
        guard value.magnitude >= 1e16, !text.contains("e") else { return text }
        // Python uses an exponent from 1e16 on, so a number that Swift wrote in full is converted.
        let digits = text.dropLast(2).drop { $0 == "-" }
        var rest = digits.dropFirst()
        while rest.last == "0" { rest.removeLast() }
        return "\(value < 0 ? "-" : "")\(digits.prefix(1))\(rest.isEmpty ? "" : ".\(rest)")e+\(digits.count - 1)"
    }

    private static func write(_ string: String, to text: inout String) {
        text += "\""
        defer { text += "\"" }
        // Most strings need no escaping.
        if string.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7F && $0 != 0x22 && $0 != 0x5C }) {
            text += string
            return
        }
        for unit in string.utf16 {
            switch unit {
            case 0x22: text += "\\\""
            case 0x5C: text += "\\\\"
            case 0x0A: text += "\\n"
            case 0x0D: text += "\\r"
            case 0x09: text += "\\t"
            case 0x08: text += "\\b"
            case 0x0C: text += "\\f"
            case 0x20..<0x7F: text.unicodeScalars.append(Unicode.Scalar(UInt8(unit)))
            default:
                let digits = String(unit, radix: 16)
                text += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
            }
        }
    }
}

// MARK: Python's view of a JSON value

extension JSON {
    /// The name of its type in Python.
    var pythonType: String {
        switch self {
        case .null: "NoneType"
        case .bool: "bool"
        case .int: "int"
        case .double: "float"
        case .bigNumber(let digits): digits.contains { $0 == "e" || $0 == "E" } ? "float" : "int"
        case .string: "str"
        case .array: "list"
        case .object: "dict"
        }
    }

    /// The result of Python's `bool(value)`.
    var isTruthy: Bool {
        switch self {
        case .null: false
        case .bool(let value): value
        case .int(let value): value != 0
        case .double(let value): value != 0
        case .bigNumber: true
        case .string(let text): !text.isEmpty
        case .array(let elements): !elements.isEmpty
        case .object(let object): !object.isEmpty
        }
    }

    /// The result of Python's `str(value)`.
    var pythonText: String { stringValue ?? pythonLiteral }

    private var pythonLiteral: String {
        if CallStack.isLow { return CallStack.extended { self.pythonLiteral } }
        return switch self {
        case .null: "None"
        case .bool(let value): value ? "True" : "False"
        case .int, .bigNumber: PythonJSON.text(self)
        case .double(let value): PythonJSON.number(value)
        case .string(let text): text.contains("'") && !text.contains("\"") ? "\"\(text)\"" : "'\(text)'"
        case .array(let elements): "[\(elements.map(\.pythonLiteral).joined(separator: ", "))]"
        case .object(let object):
            "{\(object.map { "\(JSON.string($0.key).pythonLiteral): \($0.value.pythonLiteral)" }.joined(separator: ", "))}"
        }
    }

    /// Whether this is an integer above 0, of any size. As in Python, true counts as 1.
    var isPositiveInteger: Bool {
        switch self {
        case .int(let value): value > 0
        case .bool(let value): value
        case .bigNumber(let digits): pythonType == "int" && !digits.hasPrefix("-")
        default: false
        }
    }
}
