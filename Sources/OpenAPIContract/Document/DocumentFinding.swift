/// A part of a document that the validator does not understand, and therefore skips.
///
/// The document is still usable. Findings tell the user what is not validated.
public struct DocumentFinding: Hashable, Sendable, CustomStringConvertible {
    public enum Kind: String, Hashable, Sendable {
        /// A keyword that neither JSON Schema nor OpenAPI defines.
        case unknownKeyword
        /// A standard keyword that the validator does not support, either at all or in this dialect.
        case unsupportedKeyword
        /// A keyword with an invalid value. It is ignored.
        case malformedKeyword
        case unknownFormat
        /// A regular expression that is invalid or uses an unsupported feature.
        case unsupportedPattern
        /// A reference to an external document that was not provided.
        case externalReference
        /// A field of an OpenAPI object that is not known.
        case unknownField
        /// A field of an OpenAPI object that is known and not checked.
        case uncheckedField
        /// A field of an OpenAPI object with an invalid value. It is ignored.
        case malformedField
        /// A media type whose bodies cannot be parsed, and so are not validated against their schema.
        case uncheckedMediaType
    }

    public let kind: Kind
    /// Where in the document: `#/components/schemas/Job/minlength`.
    public let pointer: String
    /// Describes the problem and its effect on validation.
    public let message: String

    public var description: String { "\(pointer): \(message)" }
}
