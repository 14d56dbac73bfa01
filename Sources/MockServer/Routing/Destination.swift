import MockCore

import OpenAPIContract

/// The part of the server that handles a path.
///
/// Only prefixes are matched here. The OpenAPI document defines which paths exist under `/api/v1`.
enum Destination: Equatable {
    /// `/api/v1/…`: the API of a world.
    case api(WorldName, path: Substring)
    /// `/__leader/api/v1/…`: the same API, where the fault `follower` redirects to.
    case leader(WorldName, path: Substring)
    /// `/scheduler…` or a custom prefix: a world's Flask-APScheduler API. `path` always begins with `/scheduler`.
    case flask(WorldName, path: String)
    /// `/__admin/…`: the control API of a world; `path` is what follows `/__admin`.
    case admin(WorldName, path: Substring)
    /// `/__sink/<name>` and any path below it: a receiver of webhooks.
    case sink(WorldName, name: Substring)
    /// `/`, `/worlds/<name>/` and the files beside them: the web UI of a world.
    case page(WebUIFile)
    /// `/worlds/<name>`, which is redirected because the web UI's relative URLs need the trailing slash.
    case pageWithoutSlash
    /// `/openapi.json`.
    case document
    /// `/worlds/<name>/…` with an invalid world name.
    case badWorld(name: String)
    /// None of these; `path` is what follows the world's prefix.
    case nowhere(WorldName, path: Substring)

    /// - Parameter flaskPrefix: Returns the path prefix of a world's Flask-APScheduler API.
    init(path: Substring, flaskPrefix: (WorldName) -> String = { _ in "/scheduler" }) {
        guard let world = path.after("/worlds/") else {
            self = Self.within(.default, path, flaskPrefix(.default))
            return
        }
        let text = world.prefix { $0 != "/" }
        guard let name = WorldName(segment: text) else {
            self = text.isEmpty ? .nowhere(.default, path: path) : .badWorld(name: PercentEncoding.decoded(text))
            return
        }
        self =
            text.endIndex == world.endIndex
            ? .pageWithoutSlash : Self.within(name, world[text.endIndex...], flaskPrefix(name))
    }

    private static func within(_ world: WorldName, _ path: Substring, _ flaskPrefix: String) -> Destination {
        if let rest = path.after(flaskPrefix), rest.isEmpty || rest.hasPrefix("/") {
            return .flask(world, path: "/scheduler\(rest)")
        }
        if path.after("/api/v1/") != nil || path == "/api/v1" { return .api(world, path: path) }
        if let rest = path.after(HTTPRequest.leaderPrefix), rest.hasPrefix("/api/v1/") {
            return .leader(world, path: rest)
        }
        if path == "/__admin" { return .admin(world, path: "") }
        if path.hasPrefix("/__admin/") { return .admin(world, path: path.dropFirst("/__admin".count)) }
        if let name = path.after("/__sink/")?.prefix(while: { $0 != "/" }), !name.isEmpty {
            return .sink(world, name: name)
        }
        if path == "/openapi.json" { return .document }
        return path.after("/").flatMap { WebUIFile(rawValue: String($0)) }.map(Destination.page)
            ?? .nowhere(world, path: path)
    }
}

extension Substring {
    fileprivate func after(_ prefix: String) -> Substring? {
        utf8.starts(with: prefix.utf8) ? Substring(utf8.dropFirst(prefix.utf8.count)) : nil
    }
}
