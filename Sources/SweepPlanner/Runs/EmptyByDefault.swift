/// A list that JSON may leave out, as the JSON of an earlier release does.
@propertyWrapper
package struct EmptyByDefault<Element: Decodable & Sendable>: Decodable, Sendable {
    package var wrappedValue: [Element]

    package init(wrappedValue: [Element]) { self.wrappedValue = wrappedValue }

    package init(from decoder: any Decoder) throws { wrappedValue = try [Element](from: decoder) }
}

extension EmptyByDefault: Encodable where Element: Encodable {
    package func encode(to encoder: any Encoder) throws { try wrappedValue.encode(to: encoder) }
}

extension KeyedDecodingContainer {
    func decode<Element>(_ type: EmptyByDefault<Element>.Type, forKey key: Key) throws -> EmptyByDefault<Element> {
        try decodeIfPresent(type, forKey: key) ?? EmptyByDefault(wrappedValue: [])
    }
}
