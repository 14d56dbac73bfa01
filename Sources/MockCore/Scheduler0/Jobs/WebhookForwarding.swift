extension Scheduler0 {
    /// Where an executor's webhooks go: to its URL, or with that URL's login, path and query to another base URL.
    ///
    /// - Returns: The URL, and whether it is the one of the world's ``Forwarding``.
    func webhookDestination(of executor: StoredExecutor) -> (url: String, isForwarded: Bool) {
        let forwarding = shared.forwarding
        if let forwarding, let path = forwarding.path, executor.id == Forwarding.executorID {
            return (forwarding.base + path, true)
        }
        let url = engine.absolute(executor.webhookURL), sinks = engine.absolute("/__sink/")
        guard let base = forwarding?.base ?? options.forwardTo else { return (url, false) }
        // An exported executor keeps its original path and query after the name of its sink.
        let original = url.hasPrefix(sinks) ? url.dropFirst(sinks.count).drop { $0 != "/" && $0 != "?" } : ""
        if original.hasPrefix("/") { return (base + original, forwarding != nil) }
        if forwarding != nil, url.hasPrefix(sinks) { return (url, false) }
        let parts = URLParts(url)
        var destination = URLParts(base)
        if let login = parts.userInfo { destination.authority = "\(login)@\(destination.hostAndPort ?? "")" }
        return (destination.origin + destination.path + parts.path + parts.querySuffix, forwarding != nil)
    }
}
