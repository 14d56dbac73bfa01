import WireJSON

/// An error in creating or restoring a world. Its description is one line for the user.
package enum WorldError: Error, Hashable, CustomStringConvertible {
    case noHandler(operation: String)
    case database(path: String, reason: String)
    case seed(file: String, pointer: String, reason: String)

    package var description: String {
        switch self {
        case .noHandler(let operation): "the OpenAPI operation \(operation) has no handler"
        case .database(let path, let reason): "cannot open the database \(path): \(reason)"
        case .seed(let file, let pointer, let reason):
            "\(file): at \(pointer.isEmpty ? "the top" : pointer): \(reason)"
        }
    }

    static func noObject(file: String) -> WorldError {
        .seed(file: file, pointer: "", reason: "a seed must be an object of lists")
    }
}
