import OpenAPIContract
import WireJSON

/// A fault that rejects a request after authentication and before its handler: an expired key or an unavailable node.
///
/// Read in source: server-behaviour 2.6 (leader check), 11.2 (followers answer `/cluster` themselves), 14 rows 37, 38
/// and 48.
enum AdmissionFault: RequestFaultEffect, Hashable {
    /// The credential has expired between two requests.
    case keyRevoked
    /// The node is starting, stopping or debouncing a change of leadership. Even the health check gets a 503.
    case starting
    /// The node is the leader, but is not yet ready for writes.
    case leaderNotReady
    /// An election is under way.
    case noLeader
    /// Another node is the leader, and writes are redirected to it. Without a URL, this world also plays that node.
    case follower(leader: String?)
    /// The write reaches the Raft log and fails there.
    case writeFailure
    /// The old leader rejects the first write, and the new leader is not ready for the following ones.
    case leaderChange

    static let conditions: [FaultCondition] = [.method, .path, .operation]

    /// The node's role under this fault, or nil if it stays the leader.
    var role: Raft.Role? {
        switch self {
        case .keyRevoked, .leaderNotReady, .writeFailure, .leaderChange: nil
        case .follower(let leader): .follower(leader: leader)
        case .noLeader: .candidate
        case .starting: .shutdown
        }
    }

    var isElection: Bool { self == .noLeader || self == .leaderChange }

    func canMeet(_ route: Route) -> Bool { response(to: route, HTTPRequest(method: "GET", path: ""), number: 1) != nil }

    /// The response that replaces the handler's, or nil if the fault lets the request through. `number` is 1 the first
    /// time that the fault applies.
    func response(to route: Route, _ call: HTTPRequest, number: Int64, ownLeader: String = "") -> HTTPResponse? {
        if case .follower = self, call.isForLeader { return nil }
        if self == .keyRevoked { return route.isOpen ? nil : .failure("credential expired", status: 401) }
        if route.bypassesLeaderCheck { return route.writes ? responseOfClusterNode(route) : nil }
        if self == .starting { return Self.unavailable("peer cannot accept requests") }
        guard route.writes else { return nil }
        let notReady = "node is the leader but cannot accept requests yet"
        return switch self {
        case .keyRevoked, .starting: nil
        case .leaderNotReady: Self.noService(notReady)
        case .noLeader: Self.noService("failed to parse leader node id in etcd")
        case .follower(let leader): Self.redirect(to: leader ?? ownLeader, call)
        case .writeFailure: Self.notLeader
        case .leaderChange: number == 1 ? Self.notLeader : Self.noService(notReady)
        }
    }

    /// Requests that change the cluster are not redirected. Read in source: server-behaviour 11.2.
    private func responseOfClusterNode(_ route: Route) -> HTTPResponse? {
        switch self {
        case .keyRevoked, .starting, .leaderNotReady: return nil
        case .writeFailure, .leaderChange: return Self.notLeader
        case .noLeader, .follower:
            let error = Self.clusterErrors[route.operation.id]
            return error.map { .failure(.string("node is not leader; cannot \($0.action)"), status: $0.status) }
        }
    }

    private static let clusterErrors: [String: (action: String, status: Int)] = [
        "addSelf": ("add self", 500), "removeSelf": ("remove self", 500), "addNode": ("add node", 403),
        "removeNode": ("remove node", 403), "promoteNode": ("promote node", 403), "demoteNode": ("demote node", 403),
        "transferLeadership": ("transfer leadership", 403),
    ]

    fileprivate static let notLeader = HTTPResponse.failure("server not raft leader", status: 500)

    private static func noService(_ why: String) -> HTTPResponse { unavailable("service is unavailable - \(why)") }

    private static func unavailable(_ message: String) -> HTTPResponse { .failure(.string(message), status: 503) }

    /// The query is dropped. Callers that are peers get a bare 301, others a 302 with an empty envelope.
    private static func redirect(to leader: String, _ call: HTTPRequest) -> HTTPResponse {
        let location = (name: "Location", value: leader + call.path)
        if call.header("X-Peer") != nil { return HTTPResponse(status: 301, headers: [location], body: .empty) }
        return .failure(.null, status: 302, headers: [location])
    }
}

extension HTTPRequest {
    /// Under this prefix, a world serves its API as the leader of its own followers.
    package static let leaderPrefix = "/__leader"
    /// The router marks such a request with this header, which a recording keeps.
    package static let leaderHeader = "X-Mock-Leader"

    var isForLeader: Bool { header(Self.leaderHeader) != nil }
}

extension Scheduler0 {
    /// The base URL at which this client reaches the world as the leader.
    func ownLeader(for call: HTTPRequest) -> String {
        engine.addresses.url(at: call.header("Host")) + HTTPRequest.leaderPrefix
    }
    /// The response of a fault that rejects the request, or nil if none does.
    func gate(_ route: Route, _ call: HTTPRequest) -> HTTPResponse? {
        let triggered = engine.triggerFault(AdmissionFault.self, call.faultSubject(route.operation)) {
            $0.response(to: route, call, number: 1) != nil
        }
        guard let triggered,
            let response = triggered.effect.response(
                to: route, call, number: triggered.number, ownLeader: ownLeader(for: call))
        else { return nil }
        // The real server still runs the handler after it has written the redirect.
        // Read in source: server-behaviour 2.6, row 4f.
        guard response.status == 302, meets(.followersAnswerTwice) else { return response }
        return response.followed(by: AdmissionFault.notLeader)
    }
}
