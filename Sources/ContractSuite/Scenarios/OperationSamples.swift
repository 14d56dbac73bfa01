import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Helpers for the scenarios that send a request to every operation.
extension Operation {
    /// The path with ids that do not exist, and required query parameters.
    func path(id: String = "999999999", around date: String = "2026-01-01T00:00:00Z") -> String {
        let path = pathTemplate.replacing("{id}", with: id).replacing("{requestId}", with: "nosuchtask")
        let query = parameters.filter { $0.location == .query && $0.isRequired }.map {
            "\($0.name)=\(Self.sample($0.name, date))"
        }
        return query.isEmpty ? path : "\(path)?\(query.joined(separator: "&"))"
    }

    private static func sample(_ name: String, _ date: String) -> String {
        switch name {
        case "startDate": String(date.prefix(10))
        case "startTime": String(date.dropFirst(11).prefix(8))
        case "nodeId", "seedNodeId": "999999999"
        default: TestContext.deadAddress
        }
    }

    /// The path without the names of its parameters, which a user's document may change: `/jobs/{}`.
    var pathPattern: String { pathTemplate.split(separator: "/").map { $0.hasPrefix("{") ? "/{}" : "/\($0)" }.joined() }
    var literalSegments: [String] { pathTemplate.split(separator: "/").filter { !$0.hasPrefix("{") }.map(String.init) }
    var hasIntegerID: Bool { pathTemplate.contains("{id}") }
    var scope: Scope? { extensions["x-required-scope"]?.stringValue.flatMap(Scope.init(rawValue:)) }
    var needsAccount: Bool { extensions["x-account-header"]?.stringValue == "required" }
    var takesBody: Bool { requestBody != nil }

    var updatesAISettings: Bool { method == "PUT" && pathTemplate.hasSuffix("settings") }

    /// The body of a request that must be rejected before its body is read. `{}` would clear the AI settings.
    var invalidBody: JSON? {
        guard takesBody else { return nil }
        if cleansUpLog { return Self.invalidCleanUp }
        return updatesAISettings ? ["active_models": Self.invalidModels] : [:]
    }

    var cleansUpLog: Bool { pathTemplate == "/executions/cleanup-old-logs" }

    /// A clean-up of the log with two reasons to be rejected.
    static let invalidCleanUp: JSON = ["accountId": .string(String(RowID.unknown)), "retentionMonths": "all"]

    /// A choice of models that has neither a provider nor a model.
    static let invalidModels: JSON = [[:]]

    /// Whether the operation needs no parameter to end the node, or to take it out of its cluster.
    var endsNode: Bool { ["/cluster/reset-raft", "/cluster/remove-self"].contains(pathTemplate) }

    func documents(_ status: Int) -> Bool { responses.contains { $0.status == .exact(status) && !$0.isOfTheCluster } }

    /// Whether the operation, carried out by mistake, would harm a cluster in use.
    var isHarmful: Bool {
        tags.contains("cluster") && method != "GET" || id == "rotateSecret" || id == "rotateCredentialSecret"
    }
}

extension Response {
    var isOfTheCluster: Bool { extensions["x-provoked-by"] != nil }
}

extension TestContext {
    /// The operations that are safe to send when an error response is expected. Destructive ones need `--may-harm`,
    /// because a faulty server might carry them out.
    var refusableOperations: [Operation] { document.operations.filter { permissions.allow(.cluster) || !$0.isHarmful } }
}
