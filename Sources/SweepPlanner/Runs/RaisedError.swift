/// An exception or a panic as a test package saw it. `ErrorRule` decides what it means.
package struct RaisedError: Decodable, Sendable {
    /// What the last frame was doing when the error arose.
    enum Origin: String, Decodable, Sendable {
        /// It raised the error itself, with `raise`, `throw` or `panic`.
        case raise
        /// It called a library, which raised the error.
        case call
        /// The language raised the error, as it does for a missing key or a nil pointer.
        case operation
    }

    struct Frame: Decodable, Sendable {
        enum Role: String, Decodable, Sendable {
            case test, application
            /// The function is in a test file, but its API calls count as the application's.
            case applicationAmongTests
        }

        /// The path is relative to the folder in which the tests run.
        let file: String
        let line: Int
        /// Whether the runner has loaded this file as one of its tests.
        var isCollected: Bool?
        /// Whether the test package counts this frame as test code or application code. A package that classifies API
        /// calls by their stack sends this, so that a function counts the same for calls and for errors.
        var role: Role?

        var location: String { "\(file):\(line)" }
    }

    let message: String
    /// The error's type, followed by the types that it inherits from, such as `builtins.KeyError`.
    let types: [String]
    /// The frames of the user's code, outermost first. Those of libraries are left out.
    var frames: [Frame]?
    /// How the error arose, or nil if the package could not tell.
    var origin: Origin?
    /// The module of the innermost frame, which may be a library's.
    var module: String?
    /// Whether it was raised while another error was being handled.
    var isWhileHandling: Bool?

    var stack: [Frame] { frames ?? [] }
}
