import ContractReport
import Synchronization

/// The values in one reading that only the user's document describes, by their ``Comparison/name``.
struct CustomValues: Sendable {
    private var texts: [String: [String]] = [:]

    init(_ name: String, _ values: [String]) { texts = [name: values] }

    init(_ parts: [CustomValues]) {
        for part in parts { texts.merge(part.texts, uniquingKeysWith: +) }
    }

    func namesChanged(since old: CustomValues) -> Set<String> {
        Set(texts.keys).union(old.texts.keys).filter { texts[$0]?.sorted() != old.texts[$0]?.sorted() }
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
