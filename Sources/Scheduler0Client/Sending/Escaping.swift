import HTTPSyntax

enum Escaping {
    /// Returns the query string with its leading `?`, or an empty string if no parameter has a value.
    static func queryText(_ query: Scheduler0.Query) -> String {
        let pairs = query.compactMap { item in item.value.map { "\(item.name.percentEncoded())=\($0.percentEncoded())" }
        }
        return pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&")
    }
}
