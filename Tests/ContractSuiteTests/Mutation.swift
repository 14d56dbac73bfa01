import MockCore
import Scheduler0Client
import WireJSON

/// One change of a server, and the scenario that sees it.
struct Mutation: Sendable, CustomStringConvertible {
    struct HTTPRequest: Sendable {
        let request: TransportRequest
        /// Nil for what is no operation.
        let operationID: String?
    }

    typealias Exchange = (request: TransportRequest, response: TransportResponse)
    typealias Send = @Sendable (TransportRequest) async throws -> TransportResponse

    enum Verdict: Equatable {
        /// The run fails under both profiles, in the check with this title if one is given.
        case fails(String? = nil)
        /// The change is what the real server does, or hides behind it, so it fails only the documented profile.
        case isQuirk(String)
        /// The document allows the change.
        case passes
    }

    enum Kind: Sendable {
        /// Spoils a response.
        case response(@Sendable (HTTPRequest, inout TransportResponse) -> Void)
        /// Spoils a successful response in view of the successful exchanges before it.
        case after(@Sendable (_ earlier: [Exchange], TransportRequest, inout TransportResponse) -> Void)
        /// Spoils a request on its way; false leaves it as it is.
        case request(@Sendable (inout TransportRequest) -> Bool)
        /// Answers a write by itself and never passes it on.
        case swallow(@Sendable (TransportRequest) -> TransportResponse?)
        /// Asks something else in place of a response of these statuses.
        case instead(Set<Int>, @Sendable (TransportRequest) -> TransportRequest?)
        /// Repeats the last good response to the same GET in place of a response of this status.
        case remember(Int)
        /// Answers a GET as it was answered the time before.
        case late
        /// Takes the place of the server, which it reaches through `send`.
        case relay(@Sendable (TransportRequest, _ send: Send) async throws -> TransportResponse)
        /// Turns a webhook into those that arrive.
        case webhook(@Sendable (MockCore.HTTPRequest) -> [MockCore.HTTPRequest])
        /// Changes the status that the server gets for a webhook.
        case webhookStatus(Int, Int)
        /// Besides a response of this status, does something behind the caller's back.
        case also(Int, @Sendable (TransportRequest) -> TransportRequest?)
    }

    let description: String
    let scenario: String
    /// Empty for all.
    let operations: Set<String>
    let kind: Kind
    var verdict = Verdict.fails()

    init(_ description: String, sees scenario: String, of operations: Set<String> = [], _ kind: Kind) {
        self.description = description
        self.scenario = scenario
        self.operations = operations
        self.kind = kind
    }

    func that(_ verdict: Verdict) -> Mutation {
        var mutation = self
        mutation.verdict = verdict
        return mutation
    }

    func concerns(_ operationID: String?) -> Bool {
        operations.isEmpty || operationID.map(operations.contains) ?? false
    }
}

extension Mutation.Kind {
    /// Changes the JSON of responses of one status.
    static func json(_ status: Int, _ change: @escaping @Sendable (inout JSON) -> Void) -> Mutation.Kind {
        .response { _, response in
            guard response.status == status, var json = try? JSON.parse(response.body) else { return }
            change(&json)
            response.body = json.serialized()
        }
    }

    static func set(_ status: Int = 200, _ pointer: String, _ value: JSON?) -> Mutation.Kind {
        .json(status) { $0.set(pointer, value) }
    }

    /// Changes the object in a request's body, or each object of its list.
    static func sent(_ change: @escaping @Sendable (inout JSONObject) -> Void) -> Mutation.Kind {
        .request { request in
            func changed(_ value: JSON) -> JSON {
                guard var object = value.objectValue else { return value }
                change(&object)
                return .object(object)
            }
            guard let old = try? JSON.parse(request.body) else { return false }
            let new = old.arrayValue.map { .array($0.map(changed)) } ?? changed(old)
            request.body = new.serialized()
            return new != old
        }
    }

    static func status(_ old: Int, _ new: Int) -> Mutation.Kind {
        .response { _, response in if response.status == old { response.status = new } }
    }

    static func bytes(_ status: Int, _ change: @escaping @Sendable (inout [UInt8]) -> Void) -> Mutation.Kind {
        .response { _, response in if response.status == status { change(&response.body) } }
    }

    static func header(_ name: String, _ value: String?, status: Int) -> Mutation.Kind {
        .response { _, response in
            guard response.status == status else { return }
            response.headers.removeAll { $0.name.lowercased() == name.lowercased() }
            if let value { response.headers.append(HeaderField(name, value)) }
        }
    }

    /// The server forgets to ask who it is: the operator asks in the caller's place.
    static func asOperator(_ statuses: Set<Int>, account: String? = nil) -> Mutation.Kind {
        .instead(statuses) { request in
            var request = request
            let credentials = ["x-api-key", "x-secret-key", "authorization", "x-peer", "x-act-as-api-key"]
            request.headers.removeAll { credentials.contains($0.name.lowercased()) }
            request.headers += Authentication.operator(username: "username", password: "password").headers
            return request
        }
    }

    /// Leaves a parameter out of the query.
    static func without(_ parameter: String) -> Mutation.Kind {
        .request { request in
            guard let mark = request.url.firstIndex(of: "?") else { return false }
            let pairs = request.url[request.url.index(after: mark)...].split(separator: "&")
            let kept = pairs.filter { !$0.hasPrefix("\(parameter)=") }
            request.url = request.url[..<mark] + (kept.isEmpty ? "" : "?" + kept.joined(separator: "&"))
            return kept.count < pairs.count
        }
    }
}

extension JSON {
    /// Changes the value at a JSON pointer; nil removes it. `*` is every element, a pointer that leads nowhere nothing.
    mutating func set(_ pointer: String, _ value: JSON?) {
        change(pointer.split(separator: "/").map(String.init)[...]) { $0 = value }
    }

    mutating func change(_ path: ArraySlice<String>, _ body: (inout JSON?) -> Void) {
        guard let key = path.first else { return }
        switch self {
        case .object(var object):
            var member = object[key]
            if path.count == 1 { body(&member) } else { member?.change(path.dropFirst(), body) }
            object[key] = member
            self = .object(object)
        case .array(var elements):
            for index in elements.indices where key == "*" || key == String(index) {
                var element: JSON? = elements[index]
                if path.count == 1 { body(&element) } else { element?.change(path.dropFirst(), body) }
                elements[index] = element ?? .null
            }
            self = .array(elements)
        default: break
        }
    }

    mutating func edit(_ pointer: String, _ body: (JSON) -> JSON?) {
        change(pointer.split(separator: "/").map(String.init)[...]) { $0 = $0.flatMap(body) }
    }
}
