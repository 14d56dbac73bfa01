package import OpenAPIContract
import WireJSON

/// These facts about an API are available to the server and the command without a world.
extension APIName {
    /// The API that a command checks unless the user chooses another.
    package static let standard = APIName.scheduler0

    private var implementation: any MockedAPI.Type {
        switch self {
        case .scheduler0: Scheduler0.self
        case .flaskAPScheduler: FlaskAPScheduler.self
        }
    }

    /// The API that a world passes this path to.
    package init(serving path: String) {
        self = Self.allCases.first { path.utf8.starts(with: $0.pathPrefix.utf8) } ?? .standard
    }

    /// The API of the job that has this ID in the control API.
    package init(ofJob id: String) {
        self = Self.allCases.first { !$0.jobIDPrefix.isEmpty && id.hasPrefix($0.jobIDPrefix) } ?? .standard
    }

    package var jobIDPrefix: String { implementation.jobIDPrefix }
    package var title: String { implementation.title }
    package var pathPrefix: String { implementation.pathPrefix }
    package var contract: OpenAPIDocument { get throws { try implementation.contract } }
    package var documentBytes: [UInt8] { implementation.documentBytes }
    package var wrapsResults: Bool { implementation.wrapsResults }

    package var hasMovablePrefix: Bool { implementation.hasMovablePrefix }
    package var allowsUnusedBodies: Bool { implementation.allowsUnusedBodies }

    /// Returns the prefix that the client seems to have used in place of this API's, or nil if the path fits none.
    func movedPrefix(of call: HTTPRequest) -> String? {
        if call.path.hasSuffix(pathPrefix) { return call.path }
        return (try? contract)?.prefix(replacing: pathPrefix, in: call.path, method: call.method)
    }

    fileprivate func parse(_ body: [UInt8]) -> Result<JSON, JSONError>? {
        if body.isEmpty { return nil }
        do { return .success(try implementation.parse(body)) } catch { return .failure(error) }
    }
}

extension APIRequest {
    /// Reads a request to the API that serves its path.
    package init(_ call: HTTPRequest) {
        let api = APIName(serving: call.path)
        let match = (try? api.contract)?.match(method: call.method, path: call.path) ?? .unknownPath
        self.init(call: call, api: api, match: match, body: api.parse(call.body))
    }

    /// A request that was meant for `api`, but whose path is outside it.
    package init(_ call: HTTPRequest, outside api: APIName) {
        self.init(call: call, api: api, match: .unknownPath, body: nil)
    }
}
