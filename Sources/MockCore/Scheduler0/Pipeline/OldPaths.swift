/// Paths that are no part of the document: those that unreleased builds of the clients have called and older releases still
/// do, and those that only the platform itself calls. Read in source: server-behaviour 1, the last table, and 9.7.
enum OldPaths {
    /// Where the same contract is served today.
    private static let moved = [
        "/ai/send-time-suggestions": "/ai/suggestions/time", "/send-time-suggestions": "/ai/suggestions/time",
        "/executions-summary": "/executions/analytics", "/executions-totals": "/executions/totals",
    ]

    /// Counts of AI requests, called as the count of executions is.
    private static let counts: [String: [String: Handler]] = [
        "/prompt-count": AIQuota.handlers(.prompt, renamed: "newPromptCount"),
        "/classify-count": AIQuota.handlers(.classify, renamed: "newClassifyCount"),
        "/ai-requests-count": AIQuota.handlers(.prompt, renamed: "newAIRequestsCount"),
    ]

    /// The path to look up in the document, and who answers in place of its operation.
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
