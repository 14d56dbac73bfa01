import MockCore
import WireJSON

/// The errors that the server itself returns for a control request. Those of a world are defined in the core.
enum AdminProblem {
    case noToken
    case wrongToken
    case unknownWorld(String)
    case badWorldName(String)
    case defaultWorld
    case noAdvance
    case foreignPage(origin: String)
    case foreignHost(String)
    case noTLS
    case unknownAuthority
    case stopping
    case dropped
    case lostDatabase

    var response: HTTPResponse {
        let body: JSON = ["error": .string(message.error), "hint": .string(message.hint)]
        return HTTPResponse(
            status: status, headers: [("Content-Type", "application/json")] + extraHeaders, body: .json(body))
    }

    /// The error and its hint, for a log.
    var sentence: String { "\(message.error); \(message.hint)" }

    private static let tokenHint =
        "send Authorization: Bearer <the value of --admin-token>; in tests, set SCHEDULER0_MOCK_TOKEN to that value"

    private var status: Int {
        switch self {
        case .noToken, .wrongToken: 401
        case .foreignPage, .foreignHost: 403
        case .unknownWorld, .badWorldName, .noTLS: 404
        case .defaultWorld, .noAdvance, .unknownAuthority: 409
        case .dropped: 410
        case .stopping, .lostDatabase: 503
        }
    }

    private var extraHeaders: Headers {
        switch self {
        case .noToken, .wrongToken: [("WWW-Authenticate", "Bearer")]
        default: []
        }
    }

    private var message: (error: String, hint: String) {
        switch self {
        case .noToken: ("the control API needs a token", Self.tokenHint)
        case .wrongToken: ("the admin token is incorrect", Self.tokenHint)
        case .unknownWorld(let name): ("there is no world \(name)", "GET /__admin/worlds lists the worlds")
        case .badWorldName(let name): ("\"\(name)\" is not a valid world name", WorldName.rule)
        case .defaultWorld: ("the default world cannot be deleted", "POST /__admin/reset reloads its seed")
        case .noAdvance: ("no advance is in progress", "POST /__admin/clock/advance begins one")
        case .foreignPage(let origin):
            (
                "requests from the origin \(origin) are not allowed",
                "send no Origin header or this server's own; a proxy must forward the Host header"
                    + ". For the Flask-APScheduler API, use --allowed-origin"
            )
        case .foreignHost(let host):
            (
                "the Host \(host) is not allowed",
                "use localhost or an IP address, or start the server with --allowed-host \(host)"
            )
        case .noTLS: ("the server has no certificate", "start it with --tls")
        case .unknownAuthority:
            ("the file of --tls-cert has no root certificate", "append that of your authority to the file")
        case .dropped: ("the world was deleted", "the next request to it creates it again")
        case .lostDatabase:
            (
                "the database file was deleted, moved or replaced",
                "save the data with GET /__admin/state, and then restart the server"
            )
        case .stopping: ("the server is stopping", "start it again")
        }
    }
}
