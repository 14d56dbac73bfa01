/// The result of looking up a method and a path in a document.
public enum Match: Sendable {
    /// An operation matches. The values of its path parameters are percent-decoded.
    case operation(Operation, pathParameters: [String: String])
    /// The path exists, but does not support this method.
    case methodNotAllowed(allowed: [String])
    case unknownPath
}
