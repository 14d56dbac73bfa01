package import WireJSON

extension StateSource {
    /// With `extends: quickstart`, the seed together with the quickstart world's rows.
    func extended(_ reader: StateReader) throws -> StateSource {
        guard has("extends") else { return self }
        let seed = try members(keys)
        guard seed["extends"] == "quickstart" else {
            throw reader.fail("/extends", "a seed can only extend quickstart")
        }
        return .json(try QuickstartRows().added(to: seed))
    }
}

/// Merges the rows of the quickstart world into a seed.
package struct QuickstartRows {
    private let nullRemovesField: Bool

    /// - Parameter nullRemovesField: Reads a seed as earlier releases did. Their recordings need this.
    package init(nullRemovesField: Bool = false) { self.nullRemovesField = nullRemovesField }

    /// The rows come after the seed's own, so that an error's pointer fits the file.
    package func added(to seed: JSONObject) throws -> JSONObject {
        var seed = JSONObject(seed.filter { !$0.value.isNull })
        for (list, baseRows) in try JSON.parse(Embedded.quickstart).objectValue ?? [:] {
            guard let rows = (seed[list] ?? []).arrayValue else { continue }
            seed[list] = .array((baseRows.arrayValue ?? []).reduce(rows, adding))
        }
        return seed
    }

    /// Some programs write the ID 123 as 123.0.
    private static func normalised(_ value: JSON?) -> JSON? { value?.intValue.map(JSON.int) ?? value }

    /// A row of the seed that has the same ID or API key changes the fields that it names.
    private func adding(to rows: [JSON], _ base: JSON) -> [JSON] {
        let identities = [["id"], ["apiKey"], ["accountId", "featureId"]]
        let same = rows.firstIndex { row in
            identities.contains { keys in keys.allSatisfy { base[$0] != .none && Self.normalised(row[$0]) == base[$0] }
            }
        }
        guard let same, var merged = base.objectValue else { return rows + [base] }
        for (key, value) in rows[same].objectValue ?? [:] {
            // An unknown field stays even if it is null, so that it is reported.
            if !value.isNull || nullRemovesField || base[key] == .none { merged[key] = value }
        }
        var rows = rows
        rows[same] = .object(merged)
        return rows
    }
}
