#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// How a client authenticates its requests.
public enum Authentication: Hashable, Sendable {
    /// Sends no credentials, which is enough for ``Scheduler0/getHealth()``.
    case none
    /// Sends an API key and its secret in the headers `X-API-Key` and `X-Secret-Key`.
    case key(String, secret: String)
    /// Sends the operator's login with Basic authentication, and the header `X-Peer: cmd`.
    case `operator`(username: String, password: String)
    /// Sends the operator's login, and an API key in `X-Act-As-API-Key`. The request gets the scopes of that key.
    case operatorActing(as: String, username: String, password: String)

    /// The headers that are added to a request to authenticate it.
    public var headers: [HeaderField] {
        switch self {
        case .none: []
        case .key(let key, let secret): [HeaderField("X-API-Key", key), HeaderField("X-Secret-Key", secret)]
        case .operator(let username, let password): Self.basic(username, password)
        case .operatorActing(let key, let username, let password):
            Self.basic(username, password) + [HeaderField("X-Act-As-API-Key", key)]
        }
    }

    private static func basic(_ username: String, _ password: String) -> [HeaderField] {
        [
            HeaderField("Authorization", "Basic \(Data("\(username):\(password)".utf8).base64EncodedString())"),
            HeaderField("X-Peer", "cmd"),
        ]
    }
}
