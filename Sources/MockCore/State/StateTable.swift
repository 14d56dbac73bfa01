import CivilTime

/// Maps a table of the store to a list in a seed or state document, with one object for each row.
struct StateTable {
    struct Column {
        let key: String
        let column: String
        let kind: Kind
        /// The default for a missing field, or nil if the field is required.
        let otherwise: Default?
        /// Whether a saved state has the field only if it has a value.
        var omitsNull = false
    }

    enum Kind {
        /// An integer within these bounds, which keep IDs and counters from overflowing as they increase.
        case int(ClosedRange<Int64>)
        case text, bool
        /// An RFC 3339 date, or a time relative to the clock: `+1h`, `-30m`, `+2d`.
        case instant
        /// A list of strings. `texts` is stored as JSON, and `scopes` is stored comma-separated.
        case texts, scopes
        /// Any JSON, stored as text.
        case json
    }

    enum Default {
        case null, now, zero, empty, no, one, emptyList
        case text(String)
        case number(Int64)
        case computed(@Sendable (_ now: Instant) -> Instant)
    }

    /// The name of the list in the state document.
    let name: String
    let table: String
    let columns: [Column]
    let keys: Set<String>
    let order: String
    /// The INSERT statement, with one parameter for each column.
    let insertion: String

    init(name: String, table: String, columns: [Column], order: String) {
        (self.name, self.table, self.columns, self.order) = (name, table, columns, order)
        keys = Set(columns.map(\.key))
        let names = columns.map(\.column).joined(separator: ", ")
        insertion = "INSERT INTO \(table) (\(names)) VALUES (\(columns.map { _ in "?" }.joined(separator: ", ")))"
    }

    /// The largest integer that a JSON parser that uses doubles can read safely, 2^53 - 1.
    private static let maxSafeInteger: Int64 = 9_007_199_254_740_991

    static let created = column("dateCreated", .instant, .now)

    static func id(_ key: String = "id", _ otherwise: Default? = nil) -> Column {
        column(key, .int(1...maxSafeInteger), otherwise)
    }

    /// A column for a counter or a sequence number.
    static func count(_ key: String, _ otherwise: Default? = .zero) -> Column {
        column(key, .int(0...maxSafeInteger), otherwise)
    }

    /// A column for a balance or a number that a client chose, which may be any non-negative `Int64`.
    static func amount(_ key: String, _ otherwise: Default? = .zero) -> Column {
        column(key, .int(0...Int64.max), otherwise)
    }

    /// A column that is null in most rows.
    static func rare(_ key: String, _ kind: Kind) -> Column {
        Column(key: key, column: snakeCase(key), kind: kind, otherwise: .null, omitsNull: true)
    }

    static func column(
        _ key: String, _ kind: Kind, _ otherwise: Default? = nil, at column: String? = nil
    ) -> Column {
        Column(key: key, column: column ?? snakeCase(key), kind: kind, otherwise: otherwise)
    }

    /// Converts a field's name to its column's, for example `dateCreated` to `date_created`.
    private static func snakeCase(_ key: String) -> String {
        key.reduce(into: "") { text, letter in
            if letter.isUppercase { text += "_" }
            text += letter.lowercased()
        }
    }
}
