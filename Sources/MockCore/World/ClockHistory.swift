import CivilTime
import WireJSON

/// The moves of a world's clock and the resets that can be undone, and the undos that can be redone. Their copies of
/// the world are in ``HistoryMemory`` and ``StoredWorld``, under their numbers.
///
/// A series is the moves since the clock last showed the real time or the world was reset. A reset is a series of its own.
struct ClockHistory: Equatable {
    static let maximumMoves = 100

    struct Move: Equatable {
        var number: Int
        let isReset: Bool
        /// Whether the series before it was over. A reset ends that series only until it is undone.
        var beginsSeries: Bool
        /// The clock's time, and the last webhook, before the move.
        var at: Instant
        var lastWebhookID: Delivery.ID = 0
        var wasUntouched = false
        /// The writes from this move until the next.
        var writes = LaterWrites()
    }

    struct Undo: Equatable {
        let number: Int
        let moves: [Move]
        /// The clock's time, the last webhook and the state of the series before the undo.
        let at: Instant
        let lastWebhookID: Delivery.ID
        let wasSeriesOver: Bool
        var writes = LaterWrites()
    }

    /// The oldest is first.
    var moves: [Move] = []
    /// The next to redo is last.
    var undos: [Undo] = []
    /// Moves and undos are numbered from 1, and a number is never used again.
    private(set) var lastNumber = 0
    /// Whether the next move begins a series.
    var isSeriesOver = true
    /// Why there is nothing to undo, while `moves` is empty.
    var reasonForNone = "the clock has not been moved by a command or the web UI"

    mutating func nextNumber() -> Int {
        lastNumber += 1
        return lastNumber
    }

    /// The numbers of the latest series' first move and of the last reset. Their copies outlast the others.
    var lastingNumbers: Set<Int> {
        let first = moves.last { $0.beginsSeries && !$0.isReset }
        return Set([first, moves.last(where: \.isReset)].compactMap { $0?.number })
    }

    var notesWrites: Bool { !moves.isEmpty || !undos.isEmpty }

    mutating func note(_ request: String, isOfUser: Bool) {
        var write = LaterWrites()
        if isOfUser { write.ofUser.add(request) } else { write.ofApplication.add(request) }
        if !moves.isEmpty { moves[moves.count - 1].writes.add(write) }
        if !undos.isEmpty { undos[undos.count - 1].writes.add(write) }
    }

    mutating func removeMoves(from index: Int, because reason: String) {
        guard index < moves.count else { return }
        isSeriesOver = index == 0 || moves[index].beginsSeries
        moves.removeSubrange(index...)
        reasonForNone = reason
    }

    /// Joins consecutive moves that have no copy, so that the list stays short.
    mutating func joinMoves(without hasCopy: (Int) -> Bool) {
        let lasting = lastingNumbers
        moves = moves.reduce(into: []) { joined, move in
            guard let last = joined.last, !hasCopy(last.number), !hasCopy(move.number), !lasting.contains(move.number)
            else { return joined.append(move) }
            joined[joined.count - 1].writes.add(move.writes)
        }
    }
}

/// The form in which `--database` stores a history. It has no undos, and webhooks are numbered anew after a restart.
extension ClockHistory {
    var json: JSON {
        let rows = moves.map { move -> JSON in
            [
                "number": .int(Int64(move.number)), "reset": .bool(move.isReset),
                "beginsSeries": .bool(move.beginsSeries), "at": .int(move.at.milliseconds), "writes": move.writes.json,
            ]
        }
        return ["moves": .array(rows), "seriesOver": .bool(isSeriesOver || moves.isEmpty)]
    }

    init(json: JSON) {
        self.init()
        moves = (json["moves"]?.arrayValue ?? []).map { row in
            Move(
                number: Int(row["number"]?.intValue ?? 0), isReset: row["reset"] == true,
                beginsSeries: row["beginsSeries"] == true, at: Instant(milliseconds: row["at"]?.intValue ?? 0),
                writes: LaterWrites(json: row["writes"] ?? [:]))
        }
        lastNumber = moves.map(\.number).max() ?? 0
        isSeriesOver = json["seriesOver"] != false
    }
}
