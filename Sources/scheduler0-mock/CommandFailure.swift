/// Why a command ends with a nonzero exit code.
enum CommandFailure: Error, Equatable {
    /// A check has failed. The exit code is 1.
    case checkFailed(String)
    /// The usage or the input is invalid, or something else prevents the start. The exit code is 2.
    case cannotStart(String)
    /// The server to control does not respond. The exit code is 2.
    case noServer(String)
    /// The command exits with this code and prints no message, for example to pass on another program's code.
    case exit(Int32)

    var exitCode: Int32 {
        switch self {
        case .checkFailed: 1
        case .cannotStart, .noServer: 2
        case .exit(let code): code
        }
    }

    /// One line for standard error.
    var message: String? {
        switch self {
        case .checkFailed(let message), .cannotStart(let message), .noServer(let message): message
        case .exit: nil
        }
    }
}
