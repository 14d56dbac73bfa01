import WireJSON

/// What a command has done for one of its IDs.
struct SingleResult {
    let json: JSON
    let lines: [String]
    /// Remarks for standard error.
    var notes: [String] = []
    var hasFailed = false
}

extension ControlClient {
    /// Acts on each item and prints its result at once. The command exits 1 if one of them has failed.
    ///
    /// - Parameter field: With `--json`, the results are a list under this name. If it is nil, the only one stands alone.
    func forEach<Item>(_ items: [Item], listedAs field: String?, _ act: (Item) throws -> SingleResult) throws {
        var results: [SingleResult] = []
        var noted: Set<String> = []
        // A later item can fail, for example because its job has ended meanwhile.
        defer { if let field { print([field: .array(results.map(\.json))], or: []) } }
        for item in items {
            let result = try act(item)
            results.append(result)
            if field == nil || !printsJSON { print(result.json, or: result.lines) }
            for text in result.notes where noted.insert(text).inserted { note(text) }
        }
        if results.contains(where: \.hasFailed) { throw CommandFailure.exit(1) }
    }
}
