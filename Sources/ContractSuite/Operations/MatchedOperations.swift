import ContractReport
import HTTPSyntax
import OpenAPIContract

/// The operations of the user's document, matched with the built-in ones by method and route.
struct MatchedOperations: Sendable {
    /// The user's operations, in the order of their document.
    private(set) var documented: [SuiteOperation] = []
    /// The built-in operations that the user's document lacks.
    private(set) var omitted: [SuiteOperation] = []
    /// The user's operations that have no plain path under `/api/v1`. The suite never sends them.
    private(set) var unreachable: [Operation] = []

    let usersDocument: OpenAPIDocument
    let builtInDocument: OpenAPIDocument
    /// What the user's paths have before the route, such as `/api/v1`.
    private let prefix: String
    private var byID: [String: SuiteOperation] = [:]
    private var byUsersID: [String: SuiteOperation] = [:]

    init(users: OpenAPIDocument, builtIn: OpenAPIDocument) {
        (usersDocument, builtInDocument) = (users, builtIn)
        let known = Dictionary(builtIn.operations.map { (Self.route($0.method, $0.pathTemplate), $0) }) { $1 }
        prefix = Self.prefix(of: users, knownRoutes: Set(known.keys))
        for operation in users.operations {
            guard let path = path(of: operation) else {
                unreachable.append(operation)
                continue
            }
            let original = known[Self.route(operation.method, path)]
            // A custom operation may have the name of a built-in one, and must not be taken for it.
            let customID = builtIn.operation(id: operation.id) == nil ? operation.id : "custom:\(operation.id)"
            documented.append(
                SuiteOperation(
                    id: original?.id ?? customID, name: operation.id, pathTemplate: original?.pathTemplate ?? path,
                    builtIn: original, contract: operation))
        }
        let matched = Set(documented.map(\.id))
        omitted = builtIn.operations.filter { !matched.contains($0.id) }.map {
            let name = users.operation(id: $0.id) == nil ? $0.id : "\($0.method) \($0.pathTemplate)"
            return SuiteOperation(
                id: $0.id, name: name, pathTemplate: $0.pathTemplate, builtIn: $0, contract: $0, isOmitted: true)
        }
        byID = Dictionary(all.map { ($0.id, $0) }) { $1 }
        byUsersID = Dictionary(documented.map { ($0.name, $0) }) { $1 }
    }

    subscript(id: String) -> SuiteOperation? { byID[id] }

    var all: [SuiteOperation] { documented + omitted }

    var names: OperationNames { OperationNames(byID.mapValues(\.name)) }

    /// The operation that would serve a request. `path` is what follows `/api/v1`, with or without its query.
    func operation(_ method: String, _ path: String) -> SuiteOperation? {
        let path = String(path.prefix { $0 != "?" })
        let users = usersDocument.operationID(method, prefix + path).flatMap { byUsersID[$0] }
        let builtIn = builtInDocument.operationID(method, path).flatMap { byID[$0] }
        guard let users, let builtIn, users.id != builtIn.id else { return users ?? builtIn }
        // As in a router, `/credentials/expired` takes precedence over `/credentials/{id}`.
        return Self.wildcards(in: builtIn) < Self.wildcards(in: users) ? builtIn : users
    }

    /// Whether a document has this route, also if the user's writes `/jobs` as `/jobs/`, `/jobs#bulk` or `/jobs?all`.
    func mentions(_ method: String, _ path: String) -> Bool {
        operation(method, path) != nil
            || usersDocument.operations.contains { operation in
                let bare = operation.pathTemplate.prefix { !"?#".contains($0) }.trimmingEnd { $0 == "/" }
                return operation.method == method && bare == prefix + path
            }
    }

    private static func wildcards(in operation: SuiteOperation) -> Int {
        route(operation.method, operation.pathTemplate).split(separator: "/").count { $0 == "{}" }
    }

    private func path(of operation: Operation) -> String? {
        guard operation.pathTemplate.hasPrefix(prefix + "/") else { return nil }
        let path = Self.withBraces(operation.pathTemplate.dropFirst(prefix.count))
        // The guard would take `/jobs?action=purge` or `/jobs/{id}/../purge` for another route.
        let isPlain = !path.contains(where: "?#%".contains) && URLParts.cleaned(path: path) == nil
        return isPlain || SuiteOperation.readMethods.contains(operation.method) ? path : nil
    }

    /// Writes `/jobs/:id` as `/jobs/{id}`.
    private static func withBraces(_ path: Substring) -> String {
        path.split(separator: "/", omittingEmptySubsequences: false)
            .map { $0.hasPrefix(":") ? "{\($0.dropFirst())}" : $0 }.joined(separator: "/")
    }

    /// The method and the path without the names of its parameters: `GET /jobs/{}`.
    private static func route(_ method: String, _ path: String) -> String {
        let segments = path.split(separator: "/", omittingEmptySubsequences: false).map { segment in
            segment.hasPrefix("{") && segment.drop { $0 != "}" } == "}" ? "{}" : segment
        }
        return "\(method) \(segments.joined(separator: "/"))"
    }

    /// The part of the paths up to `/api/v1`, counted from the servers' URLs. In a document that never has those
    /// segments, it is the part without which the most paths are built-in ones.
    private static func prefix(of document: OpenAPIDocument, knownRoutes: Set<String>) -> String {
        var candidates = document.serverPrefixes.flatMap { server in
            document.operations.compactMap { operation -> String? in
                let path = server + operation.pathTemplate
                return path.ranges(of: "/api/v1/").last.map {
                    String(path[..<$0.upperBound].dropLast().dropFirst(server.count))
                }
            }
        }
        if candidates.isEmpty {
            candidates = document.operations.flatMap { operation in
                let path = operation.pathTemplate
                return path.indices
                    .filter {
                        path[$0] == "/" && knownRoutes.contains(route(operation.method, withBraces(path[$0...])))
                    }
                    .map { String(path[..<$0]) }
            }
        }
        let counts = Dictionary(candidates.map { ($0, 1) }, uniquingKeysWith: +)
        return counts.min { (-$0.value, $0.key) < (-$1.value, $1.key) }?.key ?? ""
    }
}

extension OpenAPIDocument {
    fileprivate func operationID(_ method: String, _ path: String) -> String? {
        let match = match(method: method, path: path, form: .withoutServerPrefix)
        return if case .operation(let operation, _) = match { operation.id } else { nil }
    }
}
