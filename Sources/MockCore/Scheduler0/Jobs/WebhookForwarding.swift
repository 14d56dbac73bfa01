extension Scheduler0 {
    /// Where a webhook for an executor's URL goes: to that URL, or with its path and query to `--forward-to`.
    func webhookDestination(_ stored: String) -> String {
        let url = engine.absolute(stored), sinks = engine.absolute("/__sink/")
        guard let base = options.forwardTo else { return url }
        // An exported executor keeps its original path and query after the name of its sink.
        let original = url.hasPrefix(sinks) ? url.dropFirst(sinks.count).drop { $0 != "/" && $0 != "?" } : ""
        if original.hasPrefix("/") { return base + original }
        let parts = URLParts(url)
        return base + parts.path + parts.querySuffix
    }
}
