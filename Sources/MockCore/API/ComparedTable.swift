/// A table of what people and their applications set up. An undo compares it, so that it discards no change unasked.
///
/// All columns count unless they are listed, so a new one is compared without being added here.
struct ComparedTable {
    /// What a row is called in a message, such as `job`.
    let noun: String
    let table: String
    /// The SQL expression that identifies a row.
    var key = "id"
    /// The SQL expression that follows the noun in a message. By default it is the key.
    var name: String?
    /// The columns that time and runs change, and those that only say who has changed a row and when.
    var ignored: [String] = []
    /// The SQL condition for a row that exists.
    var exists = "1"
    /// The SQL condition for a row that someone has switched off.
    var isOff = "0"
    /// The `JobSource.number` of a table of jobs, which can end by themselves.
    var jobSource: Int64?
    /// Whether only new rows count, because time removes the others.
    var countsOnlyNewRows = false
}

/// The jobs that have ended by themselves, each with the number of the last move of the clock before that.
struct EndedJobs {
    /// This is nil while there is nothing to undo.
    var move: Int?
    private var moves: [Int64: [Int64: Int]] = [:]

    mutating func note(_ job: Int64, of source: Int64) {
        if let move { moves[source, default: [:]][job] = move }
    }

    func jobs(of source: Int64, since move: Int) -> [Int64] {
        moves[source]?.filter { $0.value >= move }.map(\.key) ?? []
    }

    mutating func forget(since move: Int) { moves = moves.mapValues { $0.filter { $0.value < move } } }
}
