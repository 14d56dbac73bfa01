/// The errors that make an OpenAPI document or a schema unusable, each with its location.
public struct DocumentError: Error, Hashable, Sendable, CustomStringConvertible {
    public struct Problem: Hashable, Sendable, CustomStringConvertible {
        /// Where in the document: `#/paths/~1jobs/get`.
        public let pointer: String
        /// What is wrong and what would be right.
        public let message: String

        public var description: String { "\(pointer): \(message)" }
    }

    /// Never empty, in the order of the document, except that a misplaced `$ref` comes first.
    public let problems: [Problem]

    /// One line with the first error and the number of further errors.
    public var description: String {
        guard let first = problems.first else { return "the OpenAPI document cannot be used" }
        switch problems.count {
        case 1: return first.description
        case 2: return "\(first) (and 1 more problem)"
        default: return "\(first) (and \(problems.count - 1) more problems)"
        }
    }
}
