import CivilTime
import OpenAPIContract
import Scheduler0MockUserInput
import WireJSON

/// Validates a request's values against the schemas of an OpenAPI document. An error says where the value is, what was
/// found and what is expected. Unknown fields are rejected, because ignoring a misspelt one would mislead a test.
///
/// A null field counts as absent, and an absent field gets the schema's default. The alternatives of a `oneOf` must be
/// objects, and are distinguished by their first property, which has fixed values.
struct ValueReader: Sendable {
    private let document: JSON
    /// The named schemas, by their references.
    private var named: [String: JSON] = [:]

    init(document: JSON) {
        self.document = document
        for (name, schema) in document["components"]?["schemas"]?.objectValue ?? [:] {
            named["#/components/schemas/\(name)"] = schema
        }
    }

    func read(_ value: JSON, _ schema: JSON, at place: String = "") throws(ControlError) -> JSON {
        let schema = resolved(schema)
        if schema["oneOf"] != nil || schema["properties"] != nil { return try object(value, schema, at: place) }
        guard let items = schema["items"] else { return try single(value, schema, at: place) }
        guard let list = value.arrayValue else { throw wrong(value, schema, at: place) }
        var elements: [JSON] = []
        for (index, element) in list.enumerated() {
            elements.append(try read(element, items, at: "\(place)[\(index)]"))
        }
        return .array(elements)
    }

    /// Reads a path or query parameter, which arrives as a string whatever its schema's type.
    func read(text: String, _ schema: JSON, at place: String) throws(ControlError) -> JSON {
        let schema = resolved(schema)
        let types = schema["type"]?.arrayValue ?? [schema["type"] ?? "string"]
        if types.contains("integer"), let number = Int64(text) { return try read(.int(number), schema, at: place) }
        if types.contains("boolean"), let flag = Bool(text) { return .bool(flag) }
        return try read(.string(text), schema, at: place)
    }

    private func single(_ given: JSON, _ schema: JSON, at place: String) throws(ControlError) -> JSON {
        let value = canonical(given, schema)
        guard isRight(value, schema) else { throw wrong(value, schema, at: place) }
        if let longest = span(schema["x-longest"]), let span = span(value), span > longest {
            throw .body("\(place) \(given.text) is longer than \(longest)")
        }
        return value
    }

    /// Durations are stored and returned as ISO 8601 and dates as RFC 3339, however they were written.
    private func canonical(_ value: JSON, _ schema: JSON) -> JSON {
        guard let text = value.stringValue else {
            // YAML reads an unquoted 1.2 as a number, so that is accepted for the choice "1.2".
            guard let number = value.doubleValue else { return value }
            return choices(schema).first { $0.stringValue == "\(number)" } ?? value
        }
        if schema["x-duration"] == true, span(value) == nil, let span = Span(input: text) {
            return .string(span.iso8601)
        }
        if schema["format"] == "date-time", Instant(rfc3339: text) == nil, let instant = Instant(input: text) {
            return .string(instant.rfc3339())
        }
        return value
    }

    private func isRight(_ value: JSON, _ schema: JSON) -> Bool {
        if schema["x-duration"] == true { return span(value) != nil }
        if schema["x-duration"] == "calendar" { return value.stringValue.flatMap(CalendarSpan.init) != nil }
        if schema["format"] == "date-time" {
            return value.stringValue.flatMap(Instant.init(rfc3339:))?.isWritable == true
        }
        // Most schemas name only a type or its values, and compiling one takes longer than the rest of the request.
        if schema.objectValue?.allSatisfy({ ["type", "enum", "default", "description"].contains($0.key) }) == true,
            schema["type"]?.stringValue ?? value.kindName == value.kindName, schema["type"]?.arrayValue == nil,
            schema["enum"]?.arrayValue?.contains(value) != false
        {
            return true
        }
        return (try? OpenAPIContract.Schema(schema))?.isValid(value) ?? false
    }

    private func span(_ value: JSON?) -> Span? { value?.stringValue.flatMap(Span.init(iso8601:)) }

    // MARK: Objects

    /// The fields that an object may have, in the schema's order.
    private struct ObjectSchema {
        var properties = JSONObject()
        var required: Set<String> = []
        var isOpen = false

        init(_ schema: JSON) {
            properties = schema["properties"]?.objectValue ?? JSONObject()
            required = Set((schema["required"]?.arrayValue ?? []).compactMap(\.stringValue))
            isOpen = schema["additionalProperties"] != false
        }
    }

    private func object(_ value: JSON, _ schema: JSON, at place: String) throws(ControlError) -> JSON {
        let forms = (schema["oneOf"]?.arrayValue ?? [schema]).map { ObjectSchema(resolved($0)) }
        let known = names(of: forms)
        guard let given = value.objectValue else { throw wrong(value, schema, at: place) }
        let prefix = place.isEmpty ? "" : "\(place)."
        let isOpen = forms.contains(where: \.isOpen)
        for key in given.keys where !isOpen && !known.contains(key) {
            throw .unknown("member", prefix + key, nearestTo: key, known: known)
        }
        let form = try chosen(forms, given, prefix)
        var members = JSONObject()
        for (name, schema) in form.properties {
            if let member = given[name], !member.isNull {
                members.append(name, try read(member, schema, at: prefix + name))
            } else if let standard = standard(schema) {
                members.append(name, standard)
            } else if form.required.contains(name) {
                throw missing(prefix + name, schema)
            }
        }
        for member in given where !known.contains(member.key) { members.append(member.key, member.value) }
        return .object(members)
    }

    /// Selects an alternative by its first property, and rejects fields that belong only to the others.
    private func chosen(_ forms: [ObjectSchema], _ given: JSONObject, _ prefix: String) throws(ControlError)
        -> ObjectSchema
    {
        guard forms.count > 1, let key = forms[0].properties.keys.first else { return forms[0] }
        let values = forms.map { choices(resolved($0.properties[key] ?? [:])) }
        let all: JSON = ["enum": .array(values.flatMap(\.self))]
        let said = given[key]?.isNull == false ? given[key] : .none
        guard let word = said ?? forms.lazy.compactMap({ standard($0.properties[key] ?? [:]) }).first else {
            throw missing(prefix + key, all)
        }
        guard let index = values.firstIndex(where: { $0.contains(word) }) else {
            throw wrong(word, all, at: prefix + key)
        }
        for member in given where !member.value.isNull && !forms[index].isOpen {
            guard forms[index].properties[member.key] == nil else { continue }
            let others = zip(forms, values).filter { $0.0.properties[member.key] != nil }.flatMap(\.1)
            throw .body(
                "\(prefix)\(member.key) cannot be used with \(plain(word))",
                hint: "it applies to \(others.map(plain).joined(separator: ", "))")
        }
        return forms[index]
    }

    private func names(of forms: [ObjectSchema]) -> [String] {
        forms.flatMap(\.properties.keys).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }

    // MARK: Schemas

    /// Adds the keywords of a `$ref`'s target, or those under `then`, to the schema's own, which override them. In our
    /// documents `then` always applies: it has the rules that generators of clients would misread.
    private func resolved(_ schema: JSON) -> JSON {
        let target = schema["$ref"]?.stringValue.map { named[$0] ?? part(at: $0) } ?? schema["then"]
        guard let target, let own = schema.objectValue else { return schema }
        var members = resolved(target).objectValue ?? JSONObject()
        for member in own where !["$ref", "if", "then"].contains(member.key) { members[member.key] = member.value }
        return .object(members)
    }

    /// The value at a pointer such as `#/components/schemas/Clock`.
    func part(at pointer: String) -> JSON { JSONPointer.value(at: String(pointer.dropFirst()), in: document) ?? .null }

    func standard(_ schema: JSON) -> JSON? { resolved(schema)["default"] }

    private func choices(_ schema: JSON) -> [JSON] {
        schema["enum"]?.arrayValue ?? schema["const"].map { [$0] } ?? []
    }

    // MARK: Error messages

    func missing(_ place: String, _ schema: JSON) -> ControlError {
        let schema = resolved(schema)
        let description = choices(schema).isEmpty ? schema["description"]?.stringValue : nil
        return .body("\(place) is missing: \(description.map(phrase) ?? expectation(schema))")
    }

    /// Lower-cases the first letter of a description, for use inside a sentence.
    private func phrase(_ description: String) -> String {
        description.prefix(1).lowercased() + description.dropFirst()
    }

    private func wrong(_ value: JSON, _ schema: JSON, at place: String) -> ControlError {
        let found = value.text.count <= 40 ? value.text : value.text.prefix(40) + "…"
        guard !place.isEmpty else { return .body("the body must be \(expectation(schema)), not \(found)") }
        let isFraction = schema["type"] == "integer" && value.doubleValue.map { $0 != $0.rounded() } == true
        let expected =
            isFraction ? expectation(schema).replacing("a number", with: "a whole number") : expectation(schema)
        return .body("\(place) \(found) is not \(expected)", hint: hint(schema))
    }

    /// Describes the values that a schema accepts.
    private func expectation(_ schema: JSON) -> String {
        let choices = choices(schema)
        if !choices.isEmpty { return "one of \(choices.filter { !$0.isNull }.map(plain).joined(separator: ", "))" }
        if schema["x-duration"] != nil { return "a duration" }
        if schema["format"] == "date-time" { return "a date" }
        let names = names(of: (schema["oneOf"]?.arrayValue ?? [schema]).map { ObjectSchema(resolved($0)) })
        if !names.isEmpty { return "an object with \(names.joined(separator: ", "))" }
        switch schema["type"]?.stringValue {
        case "integer", "number":
            let least = schema["minimum"].map { " from \(plain($0))" } ?? ""
            return "a number\(least)" + (schema["maximum"].map { " to \(plain($0))" } ?? (least.isEmpty ? "" : " up"))
        case "array": return "a list"
        case "boolean": return "true or false"
        case "object": return "an object"
        default:
            if schema["pattern"] != nil, let description = schema["description"]?.stringValue {
                return phrase(description)
            }
            return schema["maxLength"].map { "a string of 1 to \(plain($0)) characters" } ?? "a string"
        }
    }

    private func hint(_ schema: JSON) -> String? {
        if schema["x-duration"] == "calendar" {
            return "for example \(CalendarSpan.inputExamples); signs are not accepted"
        }
        if schema["x-duration"] == true {
            return "for example \(Span.inputExamples); signs, months and years are not accepted"
        }
        return schema["format"] == "date-time" ? "for example \(Instant.inputExamples)" : nil
    }

    /// Formats a value for a message, without quotes around a string.
    private func plain(_ value: JSON) -> String { value.stringValue ?? value.text }
}
