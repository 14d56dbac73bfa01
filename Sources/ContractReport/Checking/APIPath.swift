import OpenAPIContract

/// The part of a request's path that the OpenAPI document describes. A deployment may put the API under a base path, as
/// the mock does for each world (`/worlds/a/api/v1/jobs`).
struct APIPath {
    /// The path from the document's server prefix on, such as `/api/v1/jobs`, or nil if it is outside the API.
    let text: String?

    init(of path: String, in document: OpenAPIDocument) {
        let candidates = document.serverPrefixes.flatMap { Self.suffixes(of: path, beginningWith: $0) }
        text = candidates.first { Self.isKnown($0, document) } ?? candidates.first
    }

    private static func isKnown(_ path: String, _ document: OpenAPIDocument) -> Bool {
        if case .unknownPath = document.match(method: "GET", path: path) { false } else { true }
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

    /// Whether the path is one that the mock serves outside the Scheduler0 API, in any world: `/__admin/…`,
    /// `/__sink/…`, `/scheduler/…` or `/openapi.json`.
    static func isControl(_ path: String) -> Bool {
        var segments = path.split(separator: "/")[...]
        if segments.first == "worlds", segments.count > 2 { segments = segments.dropFirst(2) }
        guard let first = segments.first else { return false }
        return first.hasPrefix("__") || first == "scheduler" || (first == "openapi.json" && segments.count == 1)
    }
}
