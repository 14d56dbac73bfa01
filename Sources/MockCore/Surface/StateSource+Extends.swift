import WireJSON

extension StateSource {
    /// With `extends: quickstart`, the seed together with the quickstart world's rows.
    ///
    /// Those come after the seed's own, so that an error's pointer fits the file.
    func extended(_ reader: StateReader) throws -> StateSource {
        guard has("extends") else { return self }
        var seed = try members(keys)
        guard seed["extends"] == "quickstart" else {
            throw reader.fail("/extends", "a seed can only extend quickstart")
        }
        for (list, baseRows) in try JSON.parse(Embedded.quickstart).objectValue ?? [:] {
            guard let rows = (seed[list] ?? []).arrayValue else { continue }
            seed[list] = .array((baseRows.arrayValue ?? []).reduce(rows, Self.adding))
        }
        return .json(seed)
    }

    /// A row of the seed that has the same ID or API key changes the fields that it names.
    private static func adding(to rows: [JSON], _ base: JSON) -> [JSON] {
        let same = rows.firstIndex { row in
            row == base || ["id", "apiKey"].contains { base[$0] != .none && row[$0] == base[$0] }
        }
        guard let same, var merged = base.objectValue else { return rows + [base] }
        for (key, value) in rows[same].objectValue ?? [:] { merged[key] = value }
        var rows = rows
        rows[same] = .object(merged)
        return rows
    }
}
