import Synchronization
import WireJSON

/// Tells a leak between accounts from a custom value that has changed by itself, but does so rarely.
extension TestContext {
    /// Returns the changed custom values that do not follow another account's further writes, such as an uptime in
    /// minutes, and lists them as not checked.
    ///
    /// A flag, a list that has grown and a text of that account's rows are never among them, because they can leak and
    /// still not follow, as a set of distinct values does.
    func slowlyChangingNames(
        from old: CustomValues, to new: CustomValues, write: () async throws -> Void,
        _ read: () async throws -> CustomValues
    ) async throws -> Set<String> {
        let ignored = recorder.state.withLock { $0.changesByItself.filter(\.value).keys }
        let changed = new.namesChanged(since: old).subtracting(ignored)
        if changed.isEmpty { return [] }
        let leaks = new.namesUnlikeClocks(since: old, mark: recorder.runMark, rowTexts: await textsOfRows())
        var following = changed.subtracting(leaks)
        // A clock can tick during one wait, but it is too slow to tick in the next one too.
        for _ in 1...2 where !following.isEmpty {
            let first = try await read()
            let hasWritten = (try? await write()) != nil
            let last = try await poll(deadline: .now + Counter.lag, read) {
                !hasWritten || following.isSubset(of: $0.namesChanged(since: first))
            }
            guard hasWritten else { return [] }
            following.formIntersection(last.namesChanged(since: first))
        }
        // To leave a map out would hide a leak in it, and the entries of a map that leaks are no clocks.
        let slow = changed.filter { name in
            !following.union(leaks).contains { "\($0).".hasPrefix("\(name).") || name.hasPrefix("\($0).") }
        }
        for name in slow.sorted() {
            noteUnchecked(name, which: "changed, but not with another account's further writes")
        }
        return slow
    }

    /// The texts of the home account's rows and prompts, without dates and without those so short that a clock could
    /// have them. The start of each counts too, because a server may shorten a text or show only a URL's host.
    private func textsOfRows() async -> Set<String> {
        let reader = RowReader(recorder: recorder, account: String(home.account), timeout: options.timeout)
        var values: [JSON] = []
        for collection in ["projects", "executors", "jobs"] {
            values += (await reader.list(collection) ?? []).flatMap { $0.objectValue?.map(\.value) ?? [] }
        }
        for entry in await reader.get("/ai/prompt-requests")?.data["requests"]?.arrayValue ?? [] {
            values += ["prompt", "provider", "model"].map(entry.field)
        }
        let texts = values.filter { $0.instant == nil }.compactMap(\.stringValue).filter { $0.count >= 3 }
        return Set(texts + texts.map { String($0.trimmingPrefix("http://").prefix(8)) })
    }
}
