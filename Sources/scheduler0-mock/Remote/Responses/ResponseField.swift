import ContractReport
import WireJSON

/// The namespace of the control API's responses, as far as the commands read them.
///
/// A type that `--json` prints keeps its `json`, so that all its fields pass through in their order, which `Decodable`
/// could not do.
enum Remote {}

/// A type that can be decoded from a response of the control API, or from a part of one.
protocol ResponseValue: Sendable {
    init(from field: ResponseField) throws
}

/// A value in a response, with its location for error messages.
struct ResponseField {
    let json: JSON
    /// Where the JSON came from, such as `the response to GET /__admin/jobs`.
    let source: String
    var pointer = ""

    func required<Value: ResponseValue>(_ name: String, as type: Value.Type = Value.self) throws -> Value {
        try Value(from: child(name, object()[name] ?? .null))
    }

    /// Returns nil if the field is missing or null. A value of the wrong type is still an error.
    func optional<Value: ResponseValue>(_ name: String, as type: Value.Type = Value.self) throws -> Value? {
        guard let value = try object()[name], !value.isNull else { return nil }
        return try Value(from: child(name, value))
    }

    func object() throws -> JSONObject { try unwrap(json.objectValue, expected: "an object") }

    func unwrap<Value>(_ value: Value?, expected: String) throws -> Value {
        if let value { return value }
        let place = pointer.isEmpty ? "the body" : PlainText.oneLine(pointer)
        let problem = json.isNull ? "is missing" : "is not \(expected)"
        throw CommandFailure.cannotStart(
            "cannot read \(source): \(place) \(problem)")
    }

    fileprivate func child(_ name: String, _ value: JSON) -> ResponseField {
        ResponseField(json: value, source: source, pointer: "\(pointer)/\(name)")
    }
}

extension JSON: ResponseValue {
    init(from field: ResponseField) { self = field.json }

    /// The value as one line that is safe to print. A string has no quotes, and null is empty.
    var printable: String { isNull ? "" : PlainText.oneLine(stringValue ?? text) }
}

extension String: ResponseValue {
    /// Escapes control characters, so that every decoded string is safe to print. `Remote.UserText` keeps them.
    init(from field: ResponseField) throws { self = PlainText.oneLine(try Remote.UserText(from: field).raw) }
}

extension Int64: ResponseValue {
    init(from field: ResponseField) throws { self = try field.unwrap(field.json.intValue, expected: "an integer") }
}

extension Double: ResponseValue {
    init(from field: ResponseField) throws { self = try field.unwrap(field.json.doubleValue, expected: "a number") }
}

extension Bool: ResponseValue {
    init(from field: ResponseField) throws { self = try field.unwrap(field.json.boolValue, expected: "true or false") }
}

extension Array: ResponseValue where Element: ResponseValue {
    init(from field: ResponseField) throws {
        let elements = try field.unwrap(field.json.arrayValue, expected: "an array")
        self = try elements.enumerated().map { index, element in try Element(from: field.child("\(index)", element)) }
    }
}
