import OpenAPIContract
import WireJSON

/// A body field or query parameter that the server accepts and ignores.
package struct IgnoredInput: Sendable, Hashable {
    package let name: String
    /// The pointer of the object that has the field; nil for a query parameter.
    let parent: String?
    /// The name that was probably meant.
    package let suggestion: String?

    init(_ name: String, parent: String?, known: [String]) {
        self.name = name
        self.parent = parent
        suggestion = Self.nearest(to: name, among: known)
    }

    /// The field's JSON pointer, with `*` for any array element. It is empty for a query parameter.
    package var pointer: String { parent.map { "\($0)/\(name)" } ?? "" }

    package var message: String {
        let place = parent.flatMap { ["", "/*"].contains($0) ? nil : " in \($0)" } ?? ""
        return "the server ignores the \(parent == nil ? "query parameter" : "body field") \"\(name)\"\(place)"
            + (suggestion.map { "; did you mean \($0)?" } ?? "")
    }

    var cause: String { "ignored \(parent == nil ? "parameter \(name)" : "field \(pointer)")" }

    /// What other schedulers and APIs call the same things. Edit distance cannot find these.
    private static let synonyms = [
        "spec": ["cron", "cronexpression", "crontab", "schedule", "expression", "interval"],
        "data": ["payload", "body", "args"], "timezone": ["tz"],
        "retryMax": ["retries", "maxretries", "maxretry", "retrycount", "maxattempts"],
        "startDate": ["startat", "starttime", "runat", "from"], "endDate": ["endat", "endtime", "until", "to"],
        "limit": ["pagesize", "perpage", "size", "count"], "offset": ["page", "skip"], "orderBy": ["sort", "sortby"],
        "state": ["status"], "status": ["state"], "modifiedBy": ["updatedby"],
    ]

    private static func nearest(to name: String, among known: [String]) -> String? {
        func plain(_ text: String) -> String { text.lowercased().filter { $0.isLetter || $0.isNumber } }
        let word = plain(name)
        if let same = known.first(where: { plain($0) == word }) { return same }
        if let synonym = known.first(where: { synonyms[$0]?.contains(word) == true }) { return synonym }
        guard word.count > 2 else { return nil }
        if let near = EditDistance.nearest(to: name, among: known) { return near }
        return known.filter { $0.count > 2 && (plain($0).contains(word) || word.contains(plain($0))) }
            .min { abs($0.count - word.count) < abs($1.count - word.count) }
    }
}
