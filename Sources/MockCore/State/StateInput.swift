import CivilTime
import HTTPSyntax
import WireJSON

/// A seed or state document that is being loaded. The owner of each table reads its rows here and inserts them.
struct StateInput {
    let source: StateSource
    /// The source without the rows that `extends` adds.
    let written: StateSource
    let reader: StateReader
    let db: Database

    /// Calls `each` with every row of the table's list. Null fields are left out, and a missing ID is filled in.
    ///
    /// - Parameter extraKeys: Fields that a row may have besides the table's columns.
    /// - Parameter isInOtherForm: Selects the rows to skip, which the caller reads from `source` itself.
    func rows(
        of table: StateTable, allowing extraKeys: [String] = [],
        except isInOtherForm: (JSONObject) -> Bool = { _ in false },
        _ each: (_ row: inout JSONObject, _ pointer: String) throws -> Void
    ) throws {
        var lastID: Int64?
        let isList = try source.rows(of: table.name) { index, json in
            let pointer = "/\(table.name)/\(index)"
            guard let given = json.objectValue else { throw reader.fail(pointer, "is not an object") }
            if isInOtherForm(given) { return }
            for (key, value) in given where !table.keys.contains(key) && !extraKeys.contains(key) {
                // YAML reads the text after the comma in `{spec: 0 0 9,17 * * *}` as a key without a value.
                if value.isNull, Spelling.nearest(to: key, among: table.keys) == nil {
                    throw reader.fail(
                        "\(pointer)/\(key)", "unknown field without a value; in YAML, quote a value that has a comma")
                }
                throw reader.unknown(key, in: pointer, known: table.columns.map(\.key))
            }
            var row = JSONObject(given.filter { !$0.value.isNull })
            // A row with this field comes from a saved state, which must load unchanged.
            if row["dateCreated"] == nil { Self.trimLines(&row) }
            if let key = table.columns.first?.key, key == "id" || key == "number", row[key] == nil {
                let id = min(try lastID ?? largest(key, in: table), .max - 1) + 1
                row.append(key, .int(id))
                lastID = id
            }
            try each(&row, pointer)
        }
        guard isList else { throw reader.fail("/\(table.name)", "is not a list") }
    }

    /// A trailing line break is removed from these fields. It is never intended, but YAML's `>` and `|` add one.
    private static let oneLineFields: Set = [
        "webhookUrl", "webhookMethod", "webhookSecret", "cloudResourceUrl", "cloudApiKey", "cloudApiSecret", "apiKey",
        "apiSecret", "spec", "timezone", "startDate", "endDate", "name", "workingDir", "func",
    ]

    private static func trimLines(_ row: inout JSONObject) {
        for (key, value) in row {
            guard let text = value.stringValue, text.last?.isNewline == true, oneLineFields.contains(key) else {
                continue
            }
            row[key] = .string(String(text.trimmingEnd(while: \.isWhitespace)))
        }
    }

    private func largest(_ key: String, in table: StateTable) throws -> Int64 {
        var largest: Int64 = 0
        _ = try source.rows(of: table.name) { _, row in largest = max(largest, row[key]?.intValue ?? 0) }
        return largest
    }

    /// - Parameter explain: Throws a better error when the row refers to one that does not exist.
    func insert(
        _ row: JSONObject, into table: StateTable, pointer: String, explain: () throws -> Void = {}
    ) throws {
        var reader = reader
        if let zone = row["timezone"]?.stringValue.flatMap({ Zone(identifier: $0) }) { reader.zone = zone }
        let values = try table.columns.map {
            try reader.value(row[$0.key], $0, pointer: pointer) ?? Int64?.none as any StoredValue
        }
        do {
            try db.run(table.insertion, SQLArguments(values))
        } catch let error as DatabaseError {
            if case .missingReference = error.cause { try explain() }
            if error.cause == .notUnique { throw try duplicate(row, in: table, pointer: pointer, error) }
            throw reader.fail(pointer, error.message)
        }
    }
}
