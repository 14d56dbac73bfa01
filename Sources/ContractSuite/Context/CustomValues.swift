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

    /// The names of the changed values that are flags or longer lists, or that now show the mark or a row's text.
    func namesUnlikeClocks(since old: CustomValues, mark: String, rowTexts: Set<String>) -> Set<String> {
        namesChanged(since: old).filter { name in
            let (before, after) = (Set(old.texts[name] ?? []), Set(texts[name] ?? []))
            let isOfRow = after.subtracting(before).contains { gained in
                gained.contains(mark)
                    || rowTexts.contains { text in gained.contains(text) && !before.contains { $0.contains(text) } }
            }
            return isOfRow || before.union(after) == ["true"]
                || lengths[name, default: 0] > old.lengths[name, default: 0]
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

    func noteUnchecked(_ name: String, which reason: String) {
        recorder.change { $0.addUnchecked("\(name), which \(reason)") }
    }
}
