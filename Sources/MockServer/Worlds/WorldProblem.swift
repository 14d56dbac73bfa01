import MockCore
import WireJSON

/// Why the world of a request cannot be opened or deleted.
enum WorldProblem: Error, Equatable {
    case tooMany(limit: Int)
    case cannotMake(WorldName, String)
    case cannotDelete(WorldName, String)
    case stopping
    case testEnded(WorldName)

    var status: Int {
        switch self {
        case .tooMany, .cannotDelete, .stopping: 503
        case .cannotMake: 500
        case .testEnded: 410
        }
    }

    var error: String {
        switch self {
        case .tooMany(let limit): "the limit of \(limit) named worlds is reached"
        case .cannotMake(let name, let reason): "the world \(name) cannot be created: \(reason)"
        case .cannotDelete(let name, let reason): "the world \(name) cannot be deleted from \(reason)"
        case .testEnded(let name): "the test that owned the world \(name) has ended"
        case .stopping: "the server is stopping"
        }
    }

    var hint: String {
        switch self {
        case .tooMany: "delete unused worlds: DELETE /__admin/worlds/{name}"
        case .cannotMake: "see the server's log"
        case .cannotDelete: "nothing was changed; try again when that file can be written"
        case .testEnded: "stop the thread or fixture that still uses it before the test ends"
        case .stopping: "start it again"
        }
    }

    /// The problem in the API's envelope.
    var envelope: HTTPResponse {
        HTTPResponse(
            status: status, headers: [("Content-Type", "application/json")],
            body: .json(["data": .string("\(error); \(hint)"), "success": false]))
    }

    /// The problem in the control API's error format.
    var adminResponse: HTTPResponse {
        ControlError(status: status, error: error, hint: hint).response
    }
}
