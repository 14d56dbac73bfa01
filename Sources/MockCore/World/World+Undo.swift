import CivilTime

/// What an undo has taken back.
package struct UndoneMoves: Sendable {
    /// The number of the earliest move: see ``World/lastMoveNumber``.
    package let firstNumber: Int
    /// The webhooks of the runs that no longer count.
    package let webhooks: Range<Delivery.ID>
}

extension World {
    /// Counts the moves that were ever saved.
    package var lastMoveNumber: Int { history.lastNumber }

    package func takeUndoneMoves() -> UndoneMoves? { undoneMoves.take() }

    /// Call this just before the clock moves.
    func saveMove() throws {
        try history.addMove(of: self)
        shared.endedJobs.move = history.lastNumber
    }

    /// Call this after a new time has made the world load its seed again.
    func noteReseeding() throws {
        if !history.moves.isEmpty { history.setReseeded(try Snapshot(of: self)) }
    }

    func forgetMoves(because reason: String) {
        history.removeMoves(from: 0, because: reason)
        shared.endedJobs = EndedJobs()
    }

    /// The time that an undo would return to, or nil if it is not possible.
    func timeBeforeMove(all: Bool) -> Instant? {
        history.index(all: all).map { history.moves[$0] }.flatMap { $0.before == nil ? nil : $0.at }
    }

    /// Restores the world before its last move, or before the first of the series. Returns the discarded changes.
    func undo(all: Bool, force: Bool) throws -> [String] {
        try mustNotAdvance()
        guard let index = history.index(all: all) else {
            throw ControlError(status: 409, error: "there is nothing to undo", hint: history.reasonForNone)
        }
        let move = history.moves[index]
        guard let before = move.before else { throw beyondLimits }
        let reseeded = history.moves[index...].compactMap(\.reseeded).last
        let changes = try LaterChanges(world: self, move: move).phrases(since: before, rowsBefore: reseeded ?? before)
        guard force || changes.isEmpty else {
            throw ControlError(
                status: 412, error: "an undo would discard these changes: \(changes.joined(separator: "; "))",
                hint: #"nothing was undone; add "force": true to discard them"#)
        }
        try restore(before)
        if move.wasUntouched { noteSeeded() }
        undoneMoves = UndoneMoves(firstNumber: move.number, webhooks: move.lastWebhookID + 1..<lastWebhookID + 1)
        history.removeMoves(from: index, because: "every move has been undone")
        shared.endedJobs.forget(since: move.number)
        shared.endedJobs.move = history.moves.last?.number
        return changes
    }

    private var beyondLimits: ControlError {
        let limits =
            "the server keeps \(ClockHistory.maximumMoves) moves in \(ClockHistory.maximumMiB) MiB, and none of a world "
            + "above \(ClockHistory.maximumWorldBytes >> 20) MiB"
        let remedy = timeBeforeMove(all: true).map { #"; add "all": true to return to \#($0)"# } ?? ""
        return ControlError(status: 409, error: "that move cannot be undone", hint: limits + remedy)
    }
}
