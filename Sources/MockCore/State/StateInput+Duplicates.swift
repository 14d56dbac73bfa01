import WireJSON

extension StateInput {
    /// Returns the error for a row that violates a unique constraint. Its pointer refers to the user's own file, even
    /// if the row comes from a built-in seed.
    func duplicate(_ row: JSONObject, in table: StateTable, pointer: String, _ error: DatabaseError) throws
        -> WorldError
    {
        // SQLite names the columns only in its message: "UNIQUE constraint failed: projects.account_id, projects.name".
        let named = error.message.split { $0 == " " || $0 == "," }
        let keys = table.columns.filter { named.contains("\(table.table).\($0.column)") }.map(\.key)
        guard let key = keys.last else { return reader.fail(pointer, "already exists") }
        let values = keys.map { "\($0) \(row[$0]?.text ?? "omitted")" }.joined(separator: " and ")
        let reason = "a row with \(values) already exists"
        guard written.has("extends") else { return reader.fail(pointer, reason) }

        var isWritten = !pointer.hasPrefix("/\(table.name)/")
        var conflicting = "/extends"
        _ = try written.rows(of: table.name) { index, own in
            let place = "/\(table.name)/\(index)"
            if place == pointer { isWritten = true }
            let agrees = keys.allSatisfy { own[$0]?.isNull != false || own[$0] == row[$0] }
            if agrees, own[key] == row[key] { conflicting = "\(place)/\(key)" }
        }
        guard !isWritten else { return reader.fail(pointer, reason) }
        let remedy = row["id"].map { "choose another \(key), or write id: \($0.text) to change that row" }
        return reader.fail(conflicting, "\(reason) in the quickstart world; \(remedy ?? "leave it out")")
    }
}
