package import WireJSON

/// Compares a response with the value that an SDK has decoded from it.
package struct DecodedComparison: Sendable {
    /// A place where the value differs from the response.
    package struct Mismatch: Sendable {
        let path: [String]
        let sent: JSON
        /// This is nil if the value has no such field or row.
        let decoded: JSON?

        /// A JSON pointer into the response.
        package var pointer: String {
            path.map { "/" + JSONPointer.escaped($0) }.joined()
        }

        /// Whether the SDK has nothing there, as opposed to another value.
        package var isLost: Bool { decoded?.isUnset ?? true }
    }

    package private(set) var mismatches: [Mismatch] = []
    /// The number of the response's values that were found unchanged. Zeros do not count, because they prove nothing.
    package private(set) var matchCount = 0
    private var ignored: [FieldPattern]

    /// An SDK may return the whole response or a part of it, so this compares the part that the value matches best.
    ///
    /// - Parameter isWrapped: Whether the result is in the response's field `data`, and not the response itself.
    package init(response: JSON, value: JSON, ignoring patterns: [String] = [], isWrapped: Bool = true) {
        let ignored = patterns.map(FieldPattern.init)
        let parts = isWrapped ? ResponsePart.all(of: response, for: value) : [ResponsePart(path: [], sent: response)]
        self = Self(parts[0], value, ignored)
        for part in parts.dropFirst() {
            let other = Self(part, value, ignored)
            if other.matchCount > matchCount { self = other }
        }
    }

    private init(_ part: ResponsePart, _ value: JSON, _ ignored: [FieldPattern]) {
        self.ignored = ignored
        compare(part.sent, value.isUnset && part.sent.objectValue != nil ? [:] : value, at: part.path)
        // A call that returns nothing must not pass just because the response has only zeros.
        if value.isNull, part.sent.objectValue?.isEmpty == false, mismatches.isEmpty {
            mismatches = [Mismatch(path: part.path, sent: part.sent, decoded: value)]
        }
    }

    private mutating func compare(_ sent: JSON, _ decoded: JSON?, at path: [String]) {
        if CallStack.isLow { return CallStack.extended { compare(sent, decoded, at: path) } }
        if ignored.contains(where: { $0.matches(path) }) { return }
        let value = decoded ?? .null
        if value.isContainer, let parsed = sent.parsedString { return compare(parsed, value, at: path) }
        switch (sent, value) {
        case (.object(let fields), .object(let own)):
            let byName = Dictionary(own.map { (FieldPattern.normalised($0.key), $0.value) }) { first, _ in first }
            for (name, field) in fields {
                var found = own[name] ?? byName[FieldPattern.normalised(name)]
                // A generic page has one name for the rows of every list, such as `items`.
                if found == .none, name == sent.nameOfRows { found = Self.rows(ofPage: own, sent: field) }
                // An SDK that throws on errors has no use for the envelope's flag.
                if found == .none, path.isEmpty, name == "success" { continue }
                compare(field, found, at: path + [name])
            }
        case (.array(let rows), .array(let own)) where Self.haveSameStrings(rows, own):
            matchCount += rows.count
        case (.array(let rows), .array(let own)) where (1..<rows.count + 1).contains(own.count):
            for (index, row) in rows.enumerated() { compare(row, value[index], at: path + [String(index)]) }
        case _ where sent.isUnset && value.isUnset: break
        case _ where sent.isDecoded(as: value): matchCount += 1
        default: mismatches.append(Mismatch(path: path, sent: sent, decoded: decoded))
        }
    }

    /// A page may have other lists too, such as its links or the undecoded rows. A usual name decides between them,
    /// and otherwise the fields of the first row do.
    private static func rows(ofPage page: JSONObject, sent: JSON) -> JSON? {
        func names(_ rows: JSON) -> Set<String> { Set(rows[0]?.objectValue?.keys.map(FieldPattern.normalised) ?? []) }
        let sentNames = names(sent)
        let lists = page.map(\.value).filter { $0.arrayValue != nil }
        func sharedNames(_ rows: JSON) -> Int { names(rows).intersection(sentNames).count }
        let usual = page.filter { usualNamesOfRows.contains($0.key.lowercased()) }.map(\.value)
        if let named = usual.first(where: { $0.arrayValue != nil }) ?? usual.first(where: \.isNull) { return named }
        if sent.isUnset, let empty = lists.first(where: \.isUnset) { return empty }
        return lists.max { sharedNames($0) < sharedNames($1) }
    }

    private static let usualNamesOfRows = ["items", "results", "rows", "records", "values", "content", "data"]

    /// The names of a response's fields at any depth, including those inside strings that hold JSON.
    package static func fieldNames(in response: JSON) -> Set<String> {
        var names: Set<String> = []
        var remaining = [response]
        while let next = remaining.popLast() {
            let value = next.parsedString ?? next
            names.formUnion(value.objectValue?.keys ?? [])
            remaining += value.arrayValue ?? value.objectValue?.map(\.value) ?? []
        }
        return names
    }

    /// SDKs keep scopes and tags in sets, which have no order.
    private static func haveSameStrings(_ sent: [JSON], _ decoded: [JSON]) -> Bool {
        (sent + decoded).allSatisfy { $0.stringValue != nil }
            && sent.compactMap(\.stringValue).sorted() == decoded.compactMap(\.stringValue).sorted()
    }
}
