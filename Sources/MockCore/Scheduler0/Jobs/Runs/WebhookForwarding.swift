extension Scheduler0 {
    /// Where an executor's webhooks go: to its URL, or with that URL's login, path and query to another base URL.
    func webhookDestination(of executor: StoredExecutor) -> (url: String, receiver: Delivery.Receiver) {
        if executor.isOfContractSuite { return (engine.absolute(executor.webhookURL), .executor) }
        let forwarding = shared.forwarding
        let receiver = forwarding?.receiver ?? .application
        if let forwarding, let path = forwarding.path, executor.id == Forwarding.executorID {
            return (forwarding.base + path, receiver)
        }
        let url = engine.absolute(executor.webhookURL)
        let sinks = engine.absolute("/__sink/")
        guard let base = forwarding?.base ?? options.forwardTo else { return (url, .executor) }
        if forwarding == nil, let path = options.forwardPath, executor.id == Forwarding.executorID {
            return (base + path, receiver)
        }
        // An exported executor keeps its original path and query after the name of its sink.
        let original = url.hasPrefix(sinks) ? url.dropFirst(sinks.count).drop { $0 != "/" && $0 != "?" } : ""
        if original.hasPrefix("/") { return (base + original, receiver) }
        if forwarding != nil, isSink(url) { return (url, .executor) }
        let parts = URLParts(url)
        var destination = URLParts(base)
        if let login = parts.userInfo { destination.authority = "\(login)@\(destination.hostAndPort ?? "")" }
        return (destination.origin + destination.path + parts.path + parts.querySuffix, receiver)
    }

    /// Returns advice for when `--forward-to` has sent a sink's path to the application, which probably lacks it.
    func hintForUnknownPath(of executor: StoredExecutor, forwardedTo url: String) -> String? {
        guard shared.forwarding == nil, let base = options.forwardTo else { return nil }
        let path = URLParts(url).path.dropFirst(URLParts(base).path.count)
        guard URLParts(String(path)).isSinkPath else { return nil }
        let cause = "executor \(executor.id) has the path of a sink"
        guard executor.id == Forwarding.executorID else { return "\(cause); give it the URL of your handler" }
        guard options.forwardPath == nil else { return nil }
        if URLParts(base).path.count > 1 { return "\(cause); move the path of --forward-to to --forward-path" }
        return "\(cause); start the server with --forward-path and your handler's path, such as /hooks/due"
    }

    /// Whether an executor's webhooks are neither forwarded nor kept by a sink.
    func callsOwnURL(_ executor: StoredExecutor) -> Bool {
        shared.forwarding == nil && options.forwardTo == nil && !isSink(engine.absolute(executor.webhookURL))
    }

    /// The scheme and host under which an executor's webhooks reach their handler in production. A sink has none.
    func origin(of executor: StoredExecutor) -> String? {
        let url = engine.absolute(executor.webhookURL)
        let parts = URLParts(url)
        guard !isSink(url), let scheme = parts.scheme?.lowercased(), ["http", "https"].contains(scheme) else {
            return nil
        }
        // The API accepts URLs that are not valid in a header.
        let host = (parts.hostAndPort ?? "").filter { $0.isASCII && ("!"..."~").contains($0) }
        return "\(scheme)://\(host)"
    }

    /// Whether a URL leads to a sink of this server under any of its addresses, or to another sink on this machine.
    private func isSink(_ url: String) -> Bool {
        if url.hasPrefix(engine.absolute("/__sink/")) || engine.addresses.insideURL(ofSink: url) != nil { return true }
        let parts = URLParts(url)
        guard parts.isSinkPath, let host = parts.host else { return false }
        return host == URLParts(engine.absolute("/")).host || ["localhost", "127.0.0.1", "[::1]"].contains(host)
    }
}

extension StoredExecutor {
    /// The application does not know the suite's jobs, so their webhooks are never forwarded.
    var isOfContractSuite: Bool { createdBy.hasPrefix(JobRuns.suitesAuthor) }
}
