package import WireJSON

extension StateSource {
    /// If the seed has `extends`, returns it with the rows of that built-in seed added. Otherwise it is returned
    /// unchanged.
    func extended(_ reader: StateReader) throws -> StateSource {
        guard has("extends") else { return self }
        let seed = try members(keys)
        let rows = BuiltInRows()
        switch seed["extends"]?.stringValue {
        case "quickstart": return .json(try rows.addingQuickstart(to: seed))
        case "full":
            let full = try rows.addingQuickstart(to: JSON.parse(Embedded.full).objectValue ?? [:])
            return .json(rows.adding(full, to: seed))
        default: throw reader.fail("/extends", "a seed can only extend quickstart or full")
        }
    }
}

/// Merges the rows of a built-in seed into a user's seed.
package struct BuiltInRows {
    private let nullRemovesField: Bool

    /// - Parameter nullRemovesField: Reads a seed as earlier releases did. Their recordings need this.
    package init(nullRemovesField: Bool = false) { self.nullRemovesField = nullRemovesField }

    package func addingQuickstart(to seed: JSONObject) throws -> JSONObject {
        adding(try JSON.parse(Embedded.quickstart).objectValue ?? [:], to: seed)
    }

    /// Appends the built-in rows after the seed's own, so that the JSON pointer in an error matches the user's file.
    fileprivate func adding(_ base: JSONObject, to seed: JSONObject) -> JSONObject {
        var seed = JSONObject(seed.filter { !$0.value.isNull })
        for (list, baseRows) in base {
            guard let rows = (seed[list] ?? []).arrayValue else { continue }
            seed[list] = .array((baseRows.arrayValue ?? []).reduce(rows, adding))
        }
        return seed
    }

    /// Some programs write the ID 123 as 123.0.
    private static func normalised(_ value: JSON?) -> JSON? { value?.intValue.map(JSON.int) ?? value }

    /// Adds a built-in row to the seed's rows. If one of those has the same identity, such as its ID or API key, the
    /// two are merged and the seed's fields win.
    private func adding(to rows: [JSON], _ base: JSON) -> [JSON] {
        // An account has only one row of AI settings, which has no ID.
        let isOnlyRow = base["id"] == .none && base["featureId"] == .none
        let identities = isOnlyRow ? [["accountId"]] : [["id"], ["apiKey"], ["accountId", "featureId"]]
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
