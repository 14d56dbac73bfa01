import CScheduler0Library
import CivilTime

/// What an undo or a redo has done.
package struct Reversal: Sendable {
    /// The number of the earliest move or undo that it has taken back: see ``World/lastMoveNumber``.
    package let takenBack: Int
    /// Its own number.
    package let number: Int
    /// The webhooks of the runs that no longer count.
    package let webhooks: Range<Delivery.ID>
    let writes: LaterWrites
    let wasReset: Bool
}

extension World {
    /// Counts the moves, undos and redos.
    package var lastMoveNumber: Int { history.lastNumber }

    /// The number of the last move, if that is a reset.
    package var undoableReset: Int? { history.moves.last.flatMap { $0.isReset ? $0.number : nil } }

    package func takeReversal() -> Reversal? { reversal.take() }

    // MARK: Moves

    /// Saves a copy of the world, and then calls `change`.
    func undoably(isReset: Bool = false, _ change: () throws -> Void) throws {
        try record {
            let move = ClockHistory.Move(
                number: try saveCopy(), isReset: isReset, beginsSeries: history.isSeriesOver,
                at: engine.clock.latest, lastWebhookID: lastWebhookID, wasUntouched: isUntouched)
            history.moves.append(move)
            (history.undos, history.isSeriesOver) = ([], isReset)
        } before: {
            try change()
        }
    }

    /// A repeated reset discards nothing, so its copy must not displace that of the first.
    func resetUndoably() throws {
        guard undoableReset != nil, isUntouched else { return try undoably(isReset: true) { try resetToSeed() } }
        try record {
            history.undos = []
        } before: {
            try resetToSeed()
        }
    }

    /// Changes the history and stores it, and only then calls `change`, so that a kill cannot replace data whose copy
    /// is still in memory. If anything fails, the history stays as it was.
    private func record(_ changeHistory: () throws -> Void, before change: () throws -> Void) throws {
        let earlier = history
        defer { trimHistory() }
        do {
            try changeHistory()
            try stored?.save(self, addingOnly: true)
            try change()
        } catch {
            history = earlier
            throw error
        }
    }

    func forgetMoves(because reason: String) {
        guard history.notesWrites else { return }
        history.removeMoves(from: 0, because: reason)
        history.undos = []
        trimHistory()
    }

    /// Call this after a restore or a state load, so that no undo moves the clock forward.
    func forgetLaterMoves() {
        guard history.notesWrites else { return }
        let kept = history.moves.lastIndex { $0.isReset || $0.at <= engine.clock.latest }
        history.removeMoves(
            from: kept.map { $0 + 1 } ?? 0, because: "a restore or a state load has gone back beyond every move")
    }

    // MARK: Undo and redo

    /// The time that an undo would return to, or nil if it is not possible.
    func timeBeforeMove(all: Bool) -> Instant? {
        indexOfMove(all: all).map { history.moves[$0] }.flatMap { hasCopy($0.number) ? $0.at : nil }
    }

    /// The time that a redo would return to, or nil if it is not possible.
    var timeBeforeUndo: Instant? { history.undos.last.flatMap { hasCopy($0.number) ? $0.at : nil } }

    /// Restores the world before its last move, or before the first of the series.
    func undo(all: Bool, force: Bool) throws -> Reversal {
        try mustNotAdvance()
        guard let index = indexOfMove(all: all) else {
            throw ControlError(status: 409, error: "there is nothing to undo", hint: history.reasonForNone)
        }
        let moves = Array(history.moves[index...])
        guard let before = try savedCopy(moves[0].number) else { throw beyondLimits }
        let writes = moves.reduce(into: LaterWrites()) { $0.add($1.writes) }
        if !force { try mustDiscardNothing(writes, by: "an undo") }
        defer { trimHistory() }
        let undo = ClockHistory.Undo(
            number: try saveCopy(), moves: moves, at: engine.clock.latest, lastWebhookID: lastWebhookID,
            wasSeriesOver: history.isSeriesOver)
        try restore(before, isUndo: true)
        if moves[0].wasUntouched { noteSeeded() }
        history.removeMoves(from: index, because: "every move has been undone")
        history.undos.append(undo)
        return noteReversal(of: moves[0].number, after: moves[0].lastWebhookID, writes, isReset: moves[0].isReset)
    }

    /// Restores the world before its last undo. Undoing the same moves again returns to before this redo.
    func redo(force: Bool) throws -> Reversal {
        try mustNotAdvance()
        guard let undo = history.undos.last, let after = try savedCopy(undo.number) else {
            throw ControlError(
                status: 409, error: "there is nothing to redo",
                hint: history.undos.isEmpty
                    ? "only an undo since the last move, reset or restart can be redone" : Self.limits)
        }
        if !force { try mustDiscardNothing(undo.writes, by: "a redo") }
        var moves = undo.moves
        try record {
            (moves[0].number, moves[0].at, moves[0].wasUntouched) = (try saveCopy(), engine.clock.latest, isUntouched)
            history.undos.removeLast()
            history.moves += moves
            history.isSeriesOver = undo.wasSeriesOver
        } before: {
            try restore(after, isUndo: true)
        }
        return noteReversal(of: undo.number, after: undo.lastWebhookID, undo.writes, isReset: moves[0].isReset)
    }

    private func noteReversal(of number: Int, after webhook: Delivery.ID, _ writes: LaterWrites, isReset: Bool)
        -> Reversal
    {
        let done = Reversal(
            takenBack: number, number: history.lastNumber, webhooks: webhook + 1..<lastWebhookID + 1, writes: writes,
            wasReset: isReset)
        reversal = done
        return done
    }

    /// The position of the move that `all`, or else a single undo, takes back.
    private func indexOfMove(all: Bool) -> Int? {
        guard all else { return history.moves.indices.last }
        let first = history.moves.lastIndex { ($0.beginsSeries || $0.isReset) && hasCopy($0.number) }
        return first ?? history.moves.indices.first
    }

    private func mustDiscardNothing(_ writes: LaterWrites, by action: String) throws {
        let requests = writes.ofUser.phrases
        guard !requests.isEmpty else { return }
        throw ControlError(
            status: 412, error: "\(action) would discard these writes: \(requests.joined(separator: ", "))",
            hint: #"nothing was changed; add "force": true to discard them"#)
    }

    // MARK: Copies

    /// Returns a new number, under which the world is saved unless it is too large.
    private func saveCopy() throws -> Int {
        let bytes = try engine.store.byteCount()
        let fits = bytes <= HistoryMemory.maximumWorldBytes
        // A file is copied whole before its equal pages are shared, and glibc would keep that memory for this thread.
        defer { if !engine.store.isInMemory, bytes > 1 << 20 { give_back_free_memory() } }
        let copy = fits ? try Snapshot(of: self, after: historyMemory.copy(of: self)) : nil
        let number = history.nextNumber()
        if let copy { historyMemory.add(copy, as: number, of: self) }
        return number
    }

    package func hasCopy(_ number: Int) -> Bool {
        historyMemory.copy(number, of: self) != nil || stored?.hasCopy(number) == true
    }

    private func savedCopy(_ number: Int) throws -> Snapshot? {
        try historyMemory.copy(number, of: self) ?? stored?.copy(number, for: self)
    }

    /// Frees the copies that nothing refers to, and those beyond the limits.
    private func trimHistory() {
        let lasting = history.lastingNumbers.union(history.undos.suffix(1).map(\.number))
        let recent = (history.moves + history.undos.reversed().flatMap(\.moves)).suffix(ClockHistory.maximumMoves)
        let needed = lasting.union(recent.map(\.number)).union(history.undos.map(\.number))
        historyMemory.keep(needed, lasting: lasting, of: self)
        let copies = Set(history.moves.map(\.number).filter(hasCopy))
        history.joinMoves(without: copies.contains)
    }

    private static let limits =
        "the server keeps \(ClockHistory.maximumMoves) moves of a world, \(HistoryMemory.maximumMiB) MiB in all, "
        + "and no world above \(HistoryMemory.maximumWorldBytes >> 20) MiB"

    private var beyondLimits: ControlError {
        let restart = stored == nil ? "" : "; a restart keeps only the first move of a series and the last reset"
        let remedy = timeBeforeMove(all: true).map { #"; add "all": true to return to \#($0)"# } ?? ""
        return ControlError(status: 409, error: "that move cannot be undone", hint: Self.limits + restart + remedy)
    }
}
