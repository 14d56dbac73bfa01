import CScheduler0Library
import CivilTime

/// The moves of a world's clock that can be undone. It is kept in memory.
///
/// A series is the moves since the clock was last running. The first move of the current series outlasts the limits,
/// so that the whole series can always be undone.
struct ClockHistory {
    static let maximumMoves = 100
    static let maximumMiB = 256
    /// A larger world is not copied, because the first move and the last must fit together.
    static let maximumWorldBytes = (maximumMiB << 20) / 2

    struct Move {
        /// Moves are numbered from 1, and a number is never used again.
        let number: Int
        let beginsSeries: Bool
        /// The clock's time, and the last webhook, before the move.
        let at: Instant
        let lastWebhookID: Delivery.ID
        let wasUntouched: Bool
        /// The world before the move. It is nil if the limits do not allow the copy.
        var before: Snapshot?
        /// The world after it has loaded its seed again for the new time, which changes rows although nobody has.
        var reseeded: Snapshot?

        var byteCount: Int { (before?.byteCount ?? 0) + (reseeded?.byteCount ?? 0) }
    }

    /// The oldest is first. Consecutive moves without a copy are kept as one.
    private(set) var moves: [Move] = []
    private(set) var lastNumber = 0
    /// Whether the next move begins a series.
    var isSeriesOver = true
    /// Why there is nothing to undo, while `moves` is empty.
    var reasonForNone = "the clock has not been moved by a command or the web UI"

    /// The position of the move that `all`, or else a single undo, takes back.
    func index(all: Bool) -> Int? { all ? moves.lastIndex(where: \.beginsSeries) : moves.indices.last }

    /// Makes room first, so that the new copy never adds to a full history.
    mutating func addMove(of world: World) throws {
        let bytes = try world.engine.store.byteCount()
        let fits = bytes <= Self.maximumWorldBytes
        if fits { dropCopies(toFit: bytes) }
        let move = Move(
            number: lastNumber + 1, beginsSeries: isSeriesOver, at: world.engine.clock.latest,
            lastWebhookID: world.lastWebhookID, wasUntouched: world.isUntouched,
            before: fits ? try Snapshot(of: world, after: moves.last?.before) : nil)
        moves.append(move)
        (lastNumber, isSeriesOver) = (move.number, false)
        let first = index(all: true)
        moves = moves.indices.filter {
            $0 == 0 || $0 == first || moves[$0].before != nil || moves[$0 - 1].before != nil
        }
        .map { moves[$0] }
    }

    private mutating func dropCopies(toFit bytes: Int) {
        let first = isSeriesOver ? nil : index(all: true)
        for index in moves.indices where index != first {
            let total = moves.reduce(bytes) { $0 + $1.byteCount }
            if total <= Self.maximumMiB << 20, moves.count(where: { $0.before != nil }) < Self.maximumMoves { return }
            let freed = moves[index].byteCount
            (moves[index].before, moves[index].reseeded) = (nil, nil)
            // The next copy may be made by another thread, which glibc does not give this one's free memory.
            if freed > 1 << 20 { give_back_free_memory() }
        }
    }

    mutating func setReseeded(_ snapshot: Snapshot) { moves[moves.count - 1].reseeded = snapshot }

    mutating func removeMoves(from index: Int, because reason: String) {
        isSeriesOver = index == 0 || moves[index].beginsSeries
        moves.removeSubrange(index...)
        reasonForNone = reason
    }
}
