import ContractReport
import Synchronization

/// The values in one reading that only the user's document describes, by their ``Comparison/name``.
struct CustomValues: Sendable {
    private var texts: [String: [String]] = [:]
    /// The number of entries in the lists of each name.
    private var lengths: [String: Int] = [:]

    init(_ name: String, _ values: [String]) { texts = [name: values] }

    init(_ parts: [CustomValues]) {
        for part in parts {
            texts.merge(part.texts, uniquingKeysWith: +)
            lengths.merge(part.lengths, uniquingKeysWith: +)
        }
    }

    init(list name: String, _ entries: [CustomValues]) {
        self.init(entries)
        lengths[name, default: 0] += entries.count
    }

    func namesChanged(since old: CustomValues) -> Set<String> {
        Set(texts.keys).union(old.texts.keys).filter { texts[$0]?.sorted() != old.texts[$0]?.sorted() }
    }

    /// The names of the changed values that are flags or longer lists, or that have gained a text with this mark.
    fileprivate func namesUnlikeClocks(since old: CustomValues, mark: String) -> Set<String> {
        namesChanged(since: old).filter { name in
            let (before, after) = (Set(old.texts[name] ?? []), Set(texts[name] ?? []))
            return before.union(after) == ["true"] || lengths[name, default: 0] > old.lengths[name, default: 0]
                || after.subtracting(before).contains { $0.contains(mark) }
        }
    }
}

extension TestContext {
    /// Watches the custom values that differ between two readings, each once in a run. Those that go on changing
    /// without a write are left out of every comparison from then on.
    ///
    /// - Parameter mayLag: Whether the values could be counters that have yet to show earlier writes.
    func watchCustomValues(
        from old: CustomValues, to new: CustomValues, mayLag: Bool = false, _ read: () async throws -> CustomValues
    ) async throws {
        let known = recorder.state.withLock { $0.changesByItself }
        var steady = new.namesChanged(since: old).subtracting(known.keys)
        if steady.isEmpty { return }
        if mayLag { try await Counter.settle(reading: read) }
        let first = try await read()
        _ = try await poll(deadline: .now + Counter.lag, read) { reading in
            // A map whose keys change takes its entries with it.
            for name in steady.intersection(reading.namesChanged(since: first)).sorted() where steady.contains(name) {
                steady = steady.filter { $0 != name && !$0.hasPrefix("\(name).") }
                recorder.state.withLock { $0.changesByItself[name] = true }
                noteUnchecked(name, which: "changes without a write")
            }
            return steady.isEmpty
        }
        for name in steady { recorder.state.withLock { $0.changesByItself[name] = false } }
    }

    /// Returns the changed custom values that do not follow another account's further writes, such as an uptime in
    /// minutes, and lists them as not checked.
    ///
    /// A flag or a list that has grown is never among them, because it can leak and still not follow, as a set of
    /// distinct values does. Nor is the name of a row that the suite has created.
    func slowlyChangingNames(
        from old: CustomValues, to new: CustomValues, write: () async throws -> Void,
        _ read: () async throws -> CustomValues
    ) async throws -> Set<String> {
        let ignored = recorder.state.withLock { $0.changesByItself.filter(\.value).keys }
        let changed = new.namesChanged(since: old).subtracting(ignored)
        let leaks = new.namesUnlikeClocks(since: old, mark: recorder.runMark)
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

    func noteUnchecked(_ name: String, which reason: String) {
        recorder.change { $0.addUnchecked("\(name), which \(reason)") }
    }
}
