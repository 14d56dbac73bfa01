import HTTPSyntax
import OpenAPIContract

/// Where the API is among a server's paths. A deployment may put it under a base path, as the mock does for each world
/// (`/worlds/a/api/v1/jobs`).
package struct APILocation: Sendable {
    /// The prefixes of the other APIs that the server may have. Requests to them are not checked.
    package var otherPrefixes: [String] = []
    /// The prefix of the document's paths, if the API is part of an application that may have chosen another one.
    /// The application's own routes are then not checked.
    package var movablePrefix: String?
    /// The prefix that the application has chosen. If it is nil, it is inferred from the end of each path.
    package var actualPrefix: String?
    /// Whether the API at this location lets a client send a body to an operation that takes none.
    package var allowsUnusedBodies = false

    package init() {}

    /// The exchange's path as the document has it, such as `/api/v1/jobs`, or nil if it is outside the API.
    func path(of exchange: RecordedExchange, in document: OpenAPIDocument) -> String? {
        let path = exchange.path
        guard let movablePrefix else {
            let candidates = document.serverPrefixes.flatMap { Self.suffixes(of: path, beginningWith: $0) }
            return Self.best(of: candidates, in: document)
        }
        let prefix = actualPrefix ?? movablePrefix
        let candidates = Self.suffixes(of: path, beginningWith: prefix).map {
            movablePrefix + $0.dropFirst(prefix.count)
        }
        if let found = Self.best(of: candidates, in: document) { return found }
        guard actualPrefix == nil, !isBesideAPI(path),
            let inferred = document.prefix(replacing: movablePrefix, in: path, method: exchange.method)
        else { return nil }
        return movablePrefix + path.dropFirst(inferred.count)
    }

    /// Whether only the end of this path can suggest that it belongs to the API.
    func needsInferredPrefix(_ path: String) -> Bool {
        guard let movablePrefix, actualPrefix == nil else { return false }
        return Self.suffixes(of: path, beginningWith: movablePrefix).isEmpty
    }

    /// Whether the path is of another API or of the mock itself, in any world: `/__admin/…`, `/__sink/…` or
    /// `/openapi.json`.
    func isBesideAPI(_ path: String) -> Bool {
        var segments = path.split(separator: "/")[...]
        if segments.first == "worlds", segments.count > 2 { segments = segments.dropFirst(2) }
        if segments.first?.hasPrefix("__") == true || segments == ["openapi.json"] { return true }
        return otherPrefixes.contains { segments.starts(with: $0.split(separator: "/")) }
    }

    private static func best(of candidates: [String], in document: OpenAPIDocument) -> String? {
        let known = candidates.first { path in
            if case .unknownPath = document.match(method: "GET", path: path) { false } else { true }
        }
        return known ?? candidates.first
    }

    /// Returns the suffixes of `path` that begin with the whole segments of `prefix`, longest first.
    private static func suffixes(of path: String, beginningWith prefix: String) -> [String] {
        var result: [String] = []
        for index in path.indices where path[index] == "/" {
            let rest = path[index...]
            if rest == prefix || rest.hasPrefix(prefix + "/") { result.append(String(rest)) }
            // No real base path is long enough to give more candidates than this.
            if result.count == 8 { break }
        }
        return result
    }
}
