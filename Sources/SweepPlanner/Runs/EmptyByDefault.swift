/// Decodes a missing list as an empty one, so that JSON from a release without that field can still be read.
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
