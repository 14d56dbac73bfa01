import CivilTime
import WireJSON

/// Reads a request's JSON object as Go's decoder does. Keys are case-insensitive, unknown keys are ignored, null counts
/// as absent, and a wrong type gets Go's error message.
///
/// Read in source: server-behaviour 4 (general); sdk-behaviour 1.
struct Fields {
    let object: JSONObject
    /// The name of the Go struct in error messages, such as `Job`.
    let structName: String
    /// Whether to use the error format of `/accounts`, which differs from that of the other endpoints.
    private let refusesAsAccount: Bool

    init(_ json: JSON, structName: String, refusesAsAccount: Bool = false) throws {
        self.structName = structName
        self.refusesAsAccount = refusesAsAccount
        switch json {
        case .object(let object): self.object = object
        case .null: object = JSONObject()
        default:
            throw Self.wrongType(json.goKind, "models.\(structName)", field: "", asAccount: refusesAsAccount)
        }
    }

    /// The value of `key`; null counts as absent.
    func value(_ key: String) -> JSON? {
        guard let found = object[key] ?? valueIgnoringCase(key), !found.isNull else { return nil }
        return found
    }

    private func valueIgnoringCase(_ key: String) -> JSON? {
        object.members.last { $0.key.isSame(ignoringCaseOf: key) }?.value
    }

    func string(_ key: String) throws -> String? {
        guard let value = value(key) else { return nil }
        return try string(value, key)
    }

    private func string(_ value: JSON, _ key: String) throws -> String {
        guard case .string(let text) = value else { throw wrongType(value, "string", key) }
        // SQLite's string functions stop at U+0000, so the value is rejected rather than truncated.
        guard !text.utf8.contains(0) else {
            let field = "\(structName).\(key)"
            throw refusesAsAccount ? Problem.accountNulCharacter(field: field) : Problem.nulCharacter(field: field)
        }
        return text
    }

    /// Like `string`, but an empty string counts as absent, as in Go.
    func text(_ key: String) throws -> String? {
        guard let text = try string(key), !text.isEmpty else { return nil }
        return text
    }

    func bool(_ key: String) throws -> Bool? {
        guard let value = value(key) else { return nil }
        guard case .bool(let flag) = value else { throw wrongType(value, "bool", key) }
        return flag
    }

    func int(_ key: String) throws -> Int64? {
        guard let value = value(key) else { return nil }
        guard case .int(let number) = value else { throw wrongType(value, "int64", key) }
        return number
    }

    /// A number from 0 up to 2^63-1, the largest the store can hold.
    func uint(_ key: String) throws -> Int64? {
        guard let value = value(key) else { return nil }
        guard case .int(let number) = value, number >= 0 else { throw wrongType(value, "uint64", key) }
        return number
    }

    func number(_ key: String) throws -> Double? {
        guard let value = value(key) else { return nil }
        guard let number = value.doubleValue else { throw wrongType(value, "float64", key) }
        return number
    }

    func strings(_ key: String) throws -> [String]? {
        guard let value = value(key) else { return nil }
        guard case .array(let elements) = value else { throw wrongType(value, "[]string", key) }
        return try elements.map { try string($0, key) }
    }

    /// A date of a request. An offset is respected; without one the date is read in `zone`. An empty string and year 1
    /// are what Go clients send for an unset date.
    ///
    /// Documented: product decisions, Dates in requests.
    func date(_ key: String, in zone: Zone) throws -> Instant? {
        guard let text = try string(key) else { return nil }
        return try Self.date(GoTime.normalized(text), field: key, in: zone)
    }

    static func date(_ text: String, field: String, in zone: Zone) throws -> Instant? {
        if text.isEmpty || text.hasPrefix("0001-01-01T00:00:00") { return nil }
        guard let instant = Instant(text: text, in: zone), instant.isWritable else {
            throw Problem.invalidDate(field: field, found: String(text.prefix(60)))
        }
        return instant
    }

    /// Copies the named fields to a response, if they were sent with a valid value.
    func echo(texts: [String] = [], dates: [String], into response: inout JSONObject) {
        for key in texts {
            if let text = try? text(key) { response[key] = .string(text) }
        }
        for key in dates {
            if let date = writtenDate(key) { response[key] = .string(date.text) }
        }
    }

    /// Returns nil unless the field is a date in RFC 3339.
    func writtenDate(_ key: String) -> WrittenDate? { value(key)?.stringValue.flatMap(WrittenDate.init) }

    private func wrongType(_ value: JSON, _ goType: String, _ key: String) -> Problem {
        Self.wrongType(value.goKind(for: goType), goType, field: "\(structName).\(key)", asAccount: refusesAsAccount)
    }

    private static func wrongType(_ found: String, _ goType: String, field: String, asAccount: Bool) -> Problem {
        asAccount
            ? .accountWrongType(found: found, goType: goType, field: field)
            : .wrongType(found: found, goType: goType, field: field)
    }
}

extension JSON {
    /// Go's word for the kind of a JSON value.
    var goKind: String {
        switch self {
        case .null: "null"
        case .bool: "bool"
        case .int, .double, .bigNumber: "number"
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }

    /// Go names the number itself when only its size or sign is wrong.
    fileprivate func goKind(for goType: String) -> String {
        switch self {
        case .int, .double, .bigNumber: goType.contains("int") ? "number \(text.prefix(40))" : goKind
        default: goKind
        }
    }
}
