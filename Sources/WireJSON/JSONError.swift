/// Why a text is no JSON, in the words of Go's decoder, which clients of the real server see.
///
/// Read in source: server-behaviour 4 (general) and 0.2.
public struct JSONError: Error, Hashable, Sendable, CustomStringConvertible {
    /// For callers that word some errors themselves.
    package enum Kind: Sendable {
        case invalidCharacter, tooDeep, duplicateKey, other
    }

    public let message: String
    /// Bytes read up to and including the faulty one.
    public let offset: Int
    package let kind: Kind

    public init(message: String, offset: Int) { self.init(.other, message: message, offset: offset) }

    init(_ kind: Kind, message: String, offset: Int) {
        self.kind = kind
        self.message = message
        self.offset = offset
    }

    /// The same error in a text that has `count` more bytes before it.
    package func shifted(by count: Int) -> JSONError { JSONError(kind, message: message, offset: offset + count) }

    public var description: String { "\(message) (byte \(offset))" }

    // Without `kind`, which users cannot set: an error that they build still equals the thrown one.
    public static func == (left: JSONError, right: JSONError) -> Bool {
        left.message == right.message && left.offset == right.offset
    }

    public func hash(into hasher: inout Hasher) { hasher.combine(description) }
}
