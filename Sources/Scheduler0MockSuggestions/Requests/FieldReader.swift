internal import WireJSON

/// A request field with the wrong JSON type.
struct FieldMismatch: Error, Hashable, Sendable {
    /// The field's path, such as `messages[2].timestamp`. It is empty for the body itself.
    let field: String
    /// The expected type, with its article: "a string".
    let expected: String
    /// The actual type, as JSON Schema names it.
    let found: String
}

/// Reads typed fields from one JSON object of a request, and tracks their paths for error messages.
///
/// A null field is treated as absent. Unknown fields are ignored, as on the real server.
struct FieldReader {
    let object: JSONObject
    /// The object's path, which is empty for the body itself.
    let path: String

    init(_ value: JSON, path: String) throws(FieldMismatch) {
        guard case .object(let object) = value else {
            throw FieldMismatch(field: path, expected: "an object", found: value.kindName)
        }
        self.object = object
        self.path = path
    }

    /// Returns the path of a field.
    func field(_ key: String) -> String { path.isEmpty ? key : "\(path).\(key)" }

    /// Returns the field's value, or nil if it is absent or null.
    func value(_ key: String) -> JSON? {
        guard let value = object[key], !value.isNull else { return nil }
        return value
    }

    func string(_ key: String) throws(FieldMismatch) -> String? {
        guard let value = value(key) else { return nil }
        guard let string = value.stringValue else { throw mismatch(key, "a string", value) }
        return string
    }

    func bool(_ key: String) throws(FieldMismatch) -> Bool? {
        guard let value = value(key) else { return nil }
        guard let bool = value.boolValue else { throw mismatch(key, "a boolean", value) }
        return bool
    }

    func integer(_ key: String) throws(FieldMismatch) -> Int64? {
        guard let value = value(key) else { return nil }
        guard let integer = value.intValue else { throw mismatch(key, "an integer", value) }
        return integer
    }

    func number(_ key: String) throws(FieldMismatch) -> Double? {
        guard let value = value(key) else { return nil }
        guard let number = value.doubleValue, number.isFinite else { throw mismatch(key, "a number", value) }
        return number
    }

    func array(_ key: String) throws(FieldMismatch) -> [JSON]? {
        guard let value = value(key) else { return nil }
        guard let array = value.arrayValue else { throw mismatch(key, "an array", value) }
        return array
    }

    func reader(_ key: String) throws(FieldMismatch) -> FieldReader? {
        guard let value = value(key) else { return nil }
        return try FieldReader(value, path: field(key))
    }

    /// The object under `key`; an empty one where there is none.
    func group(_ key: String) throws(FieldMismatch) -> FieldReader {
        try FieldReader(value(key) ?? .object([:]), path: field(key))
    }

    /// The objects of the list under `key`.
    func readers(_ key: String) throws(FieldMismatch) -> [FieldReader] {
        let path = field(key)
        return try (try array(key) ?? []).enumerated().map { item throws(FieldMismatch) in
            try FieldReader(item.element, path: "\(path)[\(item.offset)]")
        }
    }

    func strings(_ key: String) throws(FieldMismatch) -> [String] {
        let path = field(key)
        return try (try array(key) ?? []).enumerated().map { item throws(FieldMismatch) in
            guard let string = item.element.stringValue else {
                throw FieldMismatch(
                    field: "\(path)[\(item.offset)]", expected: "a string", found: item.element.kindName)
            }
            return string
        }
    }

    private func mismatch(_ key: String, _ expected: String, _ value: JSON) -> FieldMismatch {
        FieldMismatch(field: field(key), expected: expected, found: value.kindName)
    }
}
