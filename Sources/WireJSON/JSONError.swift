/// A JSON syntax error. Its message is that of Go's decoder, which clients of the real server see.
public struct JSONError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The category of an error, for callers that replace some messages with their own.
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

    /// Returns this error with `count` added to its offset.
    package func shifted(by count: Int) -> JSONError { JSONError(kind, message: message, offset: offset + count) }

    public var description: String { "\(message) (byte \(offset))" }

    // Equality ignores `kind`, which users cannot set, so that an error that they create can equal a thrown one.
    public static func == (left: JSONError, right: JSONError) -> Bool {
        left.message == right.message && left.offset == right.offset
    }

    public func hash(into hasher: inout Hasher) { hasher.combine(description) }
}
