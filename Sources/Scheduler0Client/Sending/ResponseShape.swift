import WireJSON

/// What tells an operation's result from another JSON object, such as a gateway's message or a page of a list.
///
/// The API's types decode any object, because servers omit empty fields. Without this check, a write that never reached
/// the server would return a row with ID 0. The shape of a list is that of its elements.
enum ResponseShape {
    /// The type's own decoding is strict enough.
    case unchecked
    /// An object with an `id` other than 0.
    case row
    /// An object in which at least one of these fields has a value.
    case identified(by: [String])
    /// An object that has at least one of these fields, or no field at all. `parts` has the shapes of their values.
    case fields([String], parts: KeyValuePairs<String, ResponseShape> = [:])

    private struct Key: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }
        init(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { nil }
    }

    /// Throws a `DecodingError` unless the decoder's value has this shape.
    func check(_ decoder: any Decoder) throws {
        if CallStack.isLow { return try CallStack.extended { try check(decoder) } }
        if case .unchecked = self { return }
        if var list = try? decoder.unkeyedContainer() {
            while !list.isAtEnd { try check(list.superDecoder()) }
        } else {
            try check(object: decoder.container(keyedBy: Key.self))
        }
    }

    private func check(object: KeyedDecodingContainer<Key>) throws {
        func hasValue(_ name: String) throws -> Bool {
            let key = Key(stringValue: name)
            return try object.contains(key) && !object.decodeNil(forKey: key)
        }
        func missing(_ names: [String]) -> DecodingError {
            let context = DecodingError.Context(
                codingPath: object.codingPath, debugDescription: "It is another object.")
            return .keyNotFound(Key(stringValue: names.joined(separator: " or ")), context)
        }
        switch self {
        case .unchecked: break
        case .row:
            let id = try object.decodeIfPresent(Int64.self, forKey: Key(stringValue: "id"))
            if id == nil || id == 0 { throw missing(["id"]) }
        case .identified(let names):
            guard try names.contains(where: hasValue) else { throw missing(names) }
        case .fields(let names, let parts):
            let sent = object.allKeys.map(\.stringValue)
            guard sent.isEmpty || sent.contains(where: { names.contains($0) }) else { throw missing(names) }
            for (name, shape) in parts where try hasValue(name) {
                try shape.check(object.superDecoder(forKey: Key(stringValue: name)))
            }
        }
    }
}

/// Decodes a value, and then checks its shape.
struct ShapeChecked<Content: ResponseContent>: Decodable {
    let content: Content

    init(from decoder: any Decoder) throws {
        content = try Content(from: decoder)
        try Content.shape.check(decoder)
    }
}
