import OpenAPIContract
import Scheduler0API
import WireJSON

/// An operation of either document. The built-in one says what it is, and the user's what its exchanges look like.
struct SuiteOperation: Sendable {
    /// What the suite calls it, which for a built-in operation is the built-in `operationId`.
    let id: String
    /// What reports and baselines call it.
    let name: String
    /// The path after `/api/v1`. A built-in operation has the built-in names of its parameters.
    let pathTemplate: String
    /// Nil for a custom operation.
    let builtIn: Operation?
    /// What its exchanges are validated against: the user's operation, or the built-in one if it `isOmitted`.
    let contract: Operation
    /// Whether the user's document lacks it.
    var isOmitted = false

    var method: String { contract.method }
    var isCustom: Bool { builtIn == nil }
    var isCustomWrite: Bool { isCustom && !Self.readMethods.contains(method) }
    var isDeprecated: Bool { contract.isDeprecated }
    var takesBody: Bool { contract.requestBody != nil || builtIn?.requestBody != nil }

    static let readMethods = ["GET", "HEAD", "OPTIONS"]
    private static let coreTags: Set = [
        "jobs", "projects", "executors", "local-executors", "credentials", "async-tasks", "executions",
    ]

    /// Whether every server must have it, whatever the user's document says.
    var isCore: Bool {
        guard let builtIn, !builtIn.isDeprecated else { return false }
        let isOnlySelfHosted = id == "rotateSecret" || cleansUpLog
        return !isOnlySelfHosted && !Self.coreTags.isDisjoint(with: builtIn.tags)
    }

    /// Whether the server may lack it, or a gateway hide it, because it is optional and the user's document lacks it.
    var mayBeAbsent: Bool { isOmitted && !isCore }

    /// Whether it is a finding if the server has no route for it.
    var isRequired: Bool { isCore || !isOmitted && !isDeprecated }

    var literalSegments: [String] { pathTemplate.split(separator: "/").filter { !$0.hasPrefix("{") }.map(String.init) }
    var hasPathParameter: Bool { pathTemplate.contains("{") }
    var hasIntegerID: Bool { pathTemplate.contains("{id}") }

    var scope: Scope? { stated("x-required-scope").flatMap(Scope.init(rawValue:)) }
    var builtInScope: Scope? { builtIn?.extensions["x-required-scope"]?.stringValue.flatMap(Scope.init(rawValue:)) }
    /// Nil for a custom operation that does not say whether it needs `X-Account-ID`.
    var accountRule: String? { stated("x-account-header") }
    var needsAccount: Bool { accountRule == "required" }

    private func stated(_ key: String) -> String? {
        contract.extensions[key]?.stringValue ?? builtIn?.extensions[key]?.stringValue
    }

    /// What other than the request causes a response, such as `cluster`.
    func provocation(of response: Response) -> String? {
        let original = builtIn?.responses.first { $0.status == response.status }
        return (response.extensions["x-provoked-by"] ?? original?.extensions["x-provoked-by"])?.stringValue
    }

    /// Whether a request can provoke this status. A range such as `4XX` stands for the built-in statuses in it.
    func documents(_ status: Int) -> Bool {
        let exact = (contract.responses + (builtIn?.responses ?? [])).first { $0.status == .exact(status) }
        guard let exact, contract.response(for: status) != nil else { return false }
        return provocation(of: exact) == nil
    }

    /// Whether it gets the check for this status, which is 401 or 403. A document cannot excuse a built-in operation.
    func deniesAccess(with status: Int) -> Bool { builtInScope != nil || documents(status) }

    /// Whether the operation needs no parameter to end the node, or to take it out of its cluster.
    var endsNode: Bool { ["/cluster/reset-raft", "/cluster/remove-self"].contains(pathTemplate) }

    /// Whether the operation, carried out by mistake, would harm a cluster in use.
    var isHarmful: Bool {
        (builtIn ?? contract).tags.contains("cluster") && method != "GET"
            || ["rotateSecret", "rotateCredentialSecret"].contains(id)
    }
}

extension Operation {
    var bodySchema: Schema? { requestBody?.content.first?.schema }

    /// `pauseJob (POST /jobs/{id}/pause)`
    var nameAndRoute: String {
        let route = "\(method) \(pathTemplate)"
        return id == route ? route : "\(id) (\(route))"
    }
}
