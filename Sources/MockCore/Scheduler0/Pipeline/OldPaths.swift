/// Paths that the OpenAPI document lacks. Older releases and unreleased builds of the clients use some, and only the
/// platform itself uses the others.
/// Read in source: server-behaviour 1, the last table, and 9.7.
enum OldPaths {
    /// Maps an old path to the current path with the same contract.
    private static let moved = [
        "/ai/send-time-suggestions": "/ai/suggestions/time", "/send-time-suggestions": "/ai/suggestions/time",
        "/executions-summary": "/executions/analytics", "/executions-totals": "/executions/totals",
    ]

    /// The old endpoints for AI request counts, which are routed like `/execution-count`.
    private static let counts: [String: [String: Handler]] = [
        "/prompt-count": AIQuota.handlers(.prompt, renamed: "newPromptCount"),
        "/classify-count": AIQuota.handlers(.classify, renamed: "newClassifyCount"),
        "/ai-requests-count": AIQuota.handlers(.prompt, renamed: "newAIRequestsCount"),
    ]

    /// Returns the templates of an old path and of the one that replaced it, without the API's prefix.
    static func successor(of path: String) -> (old: String, new: String)? {
        if let new = moved[path] { return (path, new) }
        guard path.hasPrefix("/accounts/"), let suffix = counts.keys.first(where: path.hasSuffix) else { return nil }
        return ("/accounts/{id}\(suffix)", "/accounts/{id}/ai/usage")
    }

    /// Returns the path to look up in the OpenAPI document, and any handlers, by method, that replace its operation's.
    static func current(_ path: String, prefix: String) -> (path: String, handlers: [String: Handler]?) {
        guard path.hasPrefix(prefix) else { return (path, nil) }
        if let new = moved[String(path.dropFirst(prefix.count))] { return (prefix + new, nil) }
        for (suffix, handlers) in counts where path.hasSuffix(suffix) {
            return (path.dropLast(suffix.count) + "/execution-count", handlers)
        }
        let credits = "\(prefix)/internal"
        for (suffix, handlers) in PlatformCredits.paths
        where path.hasPrefix("\(credits)/accounts/") && path.hasSuffix(suffix) {
            let account = path.dropFirst(credits.count).dropLast(suffix.count)
            return ("\(prefix)\(account)/execution-count", handlers)
        }
        return (path, nil)
    }
}
