import CivilTime
import Synchronization
import WireJSON

/// Keeps two runs out of one account. They would count each other's rows, and delete them as left over.
///
/// A run of `contract` has credentials with its mark from its start to its end, and one of `calibrate` has a project.
struct OtherRuns {
    private let recorder: Recorder
    private let timeout: Duration

    /// A run of another machine whose rows are still there counts as under way for this long after its start.
    private static let longestRun = Span.minutes(60)

    init(_ recorder: Recorder, timeout: Duration) { (self.recorder, self.timeout) = (recorder, timeout) }

    /// Call this before the first write in the account.
    func requireNone(in account: Int64) async throws(CouldNotRun) {
        for collection in ["credentials", "projects"] { try await requireNone(among: collection, in: String(account)) }
    }

    /// Of two runs that have begun at once, the one with the older credential goes on. Call this after the set-up.
    func yieldToEarlierRun() async throws(CouldNotRun) {
        guard let first = recorder.state.withLock({ $0.created.rows.first }), let id = first.id else { return }
        try await requireNone(among: first.collection, in: first.account, below: id)
    }

    /// Whether a row belongs to another run that is under way.
    func isInUse(_ row: JSON) -> Bool {
        guard let (mark, start) = Self.run(of: row), mark != recorder.runMark else { return false }
        return RunLock.isHeld(mark: mark)
            ?? (abs((recorder.wall() - start).milliseconds) < Self.longestRun.milliseconds)
    }

    private func requireNone(among collection: String, in account: String?, below limit: Int64 = .max)
        async throws(CouldNotRun)
    {
        guard recorder.mockCopy == nil else { return }
        let newest = await RowReader(recorder: recorder, account: account, timeout: timeout).list(collection) { _ in
            true
        }
        let rows = (newest ?? []).filter { CreatedRows.id(of: $0) ?? .max < limit && isInUse($0) }
        guard let (mark, start) = rows.first.flatMap(Self.run) else { return }
        let ifKilled =
            "If that run was killed, wait until \((start + Self.longestRun).rfc3339()), or delete the credentials and "
            + "projects that have \(mark) in createdBy or name"
        throw CouldNotRun(
            "this run would overlap with another, which began at \(start.rfc3339()) in account \(account ?? "1"). "
                + "Try again when it has ended" + (RunLock.isHeld(mark: mark) == nil ? ". \(ifKilled)" : ""))
    }

    private static func run(of row: JSON) -> (mark: String, start: Instant)? {
        guard RowGuard.isOfAnyRun(row) else { return nil }
        let text = ["createdBy", "name", "description"].compactMap { row[$0]?.stringValue }.joined(separator: " ")
        guard let mark = text.firstMatch(of: /[ -]([0-9a-f]{11})(?![0-9a-f])/)?.1, let start = Int64(mark, radix: 16)
        else { return nil }
        return (String(mark), Instant(milliseconds: start))
    }
}
