/// The columns of a query, declared once as the cases of an enum. The query selects `list` and reads the result with
/// `Row.named`, so the two cannot disagree about a position.
package protocol SelectedColumn: CaseIterable, RawRepresentable<Int> {
    /// The SQL that selects the column. By default it is `sqlName`.
    var sql: String { get }
}

extension SelectedColumn {
    /// The case's name as the tables spell it: `cloudAPIKey` is `cloud_api_key`.
    package var sqlName: String {
        let letters = Array("\(self)")
        return letters.indices.map { index in
            let isBeforeLowercase = letters.dropFirst(index + 1).first?.isLowercase == true
            let beginsWord = letters[index].isUppercase && (letters[index - 1].isLowercase || isBeforeLowercase)
            return (beginsWord ? "_" : "") + letters[index].lowercased()
        }.joined()
    }

    package var sql: String { sqlName }

    /// The text that follows `SELECT`. It is computed by reflection, so a frequent query keeps it in a constant.
    package static var list: String { allCases.map(\.sql).joined(separator: ", ") }
}

/// A row whose columns are read by name.
package struct NamedRow<Column: SelectedColumn> {
    fileprivate let row: Row
    fileprivate let start: Int

    package subscript<Value: StoredValue>(column: Column) -> Value { row[start + column.rawValue] }
}

extension Row {
    /// - Parameter start: The number of other columns that the query selects before these.
    package func named<Column>(_: Column.Type, after start: Int = 0) -> NamedRow<Column> {
        NamedRow(row: self, start: start)
    }
}
