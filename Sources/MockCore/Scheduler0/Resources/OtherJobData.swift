import CivilTime
import WireJSON

/// Makes the data of another person's job: the same shape and forms, with values that identify someone else.
struct OtherJobData {
    /// A token with a digit and this many characters is a generated ID, such as a UUID, a ULID or a hash.
    private static let shortestGeneratedID = 16

    let id: Int64

    func resembling(data: String) -> String { (try? JSON.parse(data)).map { resembling($0).text } ?? resembling(data) }

    private func resembling(_ value: JSON) -> JSON {
        if let object = value.objectValue {
            return .object(JSONObject(object.members.map { (key: $0.key, value: resembling($0.value)) }))
        }
        if let array = value.arrayValue { return .array(array.map { resembling($0) }) }
        if let text = value.stringValue { return .string(resembling(text)) }
        return value.intValue == nil ? value : .int(id)
    }

    private func resembling(_ text: String) -> String {
        if Self.isAboutTime(text) { return text }
        if let scheme = URLParts(text).scheme, URLParts(text).authority != nil {
            return "\(scheme)://other-\(id).invalid/"
        }
        if let at = text.lastIndex(of: "@"), at != text.startIndex { return "other-\(id)\(text[at...])" }
        let tokens = Self.runs(in: text[...]) { $0.isLetter || $0.isNumber || $0 == "-" }
        let changed = tokens.map(resembling(token:)).joined()
        return text.contains(where: \.isNumber) ? changed : "\(changed.isEmpty ? "other" : changed)-\(id)"
    }

    /// `order-17` becomes `other-9000001`.
    private func resembling(token: Substring) -> String {
        if token.count >= Self.shortestGeneratedID, token.contains(where: \.isNumber) {
            return "\(token.dropLast(String(id).count))\(id)"
        }
        return Self.runs(in: token) { [$0.isLetter, $0.isNumber] }.map { run in
            run.allSatisfy(\.isNumber) ? String(id) : run.allSatisfy(\.isLetter) ? "other" : String(run)
        }.joined()
    }

    /// Dates, times of day and time zones identify nobody, and have to parse.
    private static func isAboutTime(_ text: String) -> Bool {
        let instants = ["\(text.prefix(10))T00:00:00Z", "2026-01-01T\(text)Z", "2026-01-01T\(text):00Z"]
        let isZone = text == "UTC" || text.contains { $0 == "/" } && Zone(identifier: text) != nil
        return isZone || instants.contains { Instant(rfc3339: $0) != nil }
    }

    /// Splits the text wherever the kind of character changes.
    private static func runs(in text: Substring, kind: (Character) -> some Equatable) -> [Substring] {
        var rest = text, runs: [Substring] = []
        while let first = rest.first {
            let run = rest.prefix { kind($0) == kind(first) }
            runs.append(run)
            rest = rest[run.endIndex...]
        }
        return runs
    }
}
