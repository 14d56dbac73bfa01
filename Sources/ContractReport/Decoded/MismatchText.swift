package import WireJSON

/// Describes the mismatches of a `DecodedComparison`, without any secret of the exchange.
package struct MismatchText {
    private static let lineLimit = 100
    /// A value that shares this many consecutive bytes with a secret is not shown.
    private static let pieceLength = 8

    private let mask: ExchangeMask
    /// A faulty SDK may cut or move a secret, and masking would no longer recognise it.
    private var secretPieces: Set<ArraySlice<UInt8>> = []
    /// The paths, without row numbers, of the JSON strings that have a secret. No value inside them is shown.
    private var stringsWithSecrets: Set<[String]> = []

    package init(_ exchange: RecordedExchange, response: JSON) {
        mask = ExchangeMask(exchange)
        collectSecrets(in: response, at: [])
    }

    /// One line for each field. The same field in further rows of a list is only counted.
    package func lines(_ mismatches: [DecodedComparison.Mismatch]) -> [String] {
        let groups = Dictionary(grouping: mismatches.indices) { mismatches[$0].path.map { Int($0) == nil ? $0 : "*" } }
        let lines = groups.values.sorted { $0[0] < $1[0] }.prefix(Self.lineLimit).map { group in
            let more = PlainText.count(group.count - 1, "more row", "more rows")
            return line(mismatches[group[0]]) + (group.count > 1 ? " (and in \(more))" : "")
        }
        return lines + PlainText.andMore(groups.count - lines.count, suffix: " fields")
    }

    private func line(_ mismatch: DecodedComparison.Mismatch) -> String {
        let names = mismatch.path.filter { Int($0) == nil }
        let isSecret =
            hasSecret(mismatch.sent, at: mismatch.path) || stringsWithSecrets.contains { names.starts(with: $0) }
        let decoded = mismatch.decoded.map { formatted($0, isSecret: isSecret || hasSecret($0, at: mismatch.path)) }
        return "\(mismatch.isLost ? "lost" : "changed") \(mask.masked(mismatch.pointer)): "
            + "the response has \(formatted(mismatch.sent, isSecret: isSecret)), the SDK has \(decoded ?? "nothing")"
    }

    private func formatted(_ value: JSON, isSecret: Bool) -> String {
        if let rows = value.arrayValue { return rows.isEmpty ? "an empty list" : "a list of \(rows.count)" }
        if value.objectValue != nil { return value.isUnset ? "an empty object" : "an object" }
        let isHidden = isSecret && !value.isUnset || Self.pieces(of: value).contains(where: secretPieces.contains)
        let text = String(decoding: value.serialized(escapingHTML: false), as: UTF8.self)
        return isHidden ? SecretMask.hidden : PlainText.short(text, 120)
    }

    private func hasSecret(_ value: JSON, at path: [String]) -> Bool {
        guard !value.isContainer else { return false }
        let text = value.stringValue ?? value.text
        return mask.masked(text, ofHeader: path.last ?? "") != text
    }

    private mutating func collectSecrets(in value: JSON, at path: [String]) {
        if CallStack.isLow { return CallStack.extended { collectSecrets(in: value, at: path) } }
        for (name, field) in value.objectValue ?? [:] { collectSecrets(in: field, at: path + [name]) }
        for row in value.arrayValue ?? [] { collectSecrets(in: row, at: path) }
        guard let text = value.stringValue, hasSecret(value, at: path) else { return }
        if value.parsedString != .none { stringsWithSecrets.insert(path) }
        let harmless = Self.pieces(of: .string(mask.masked(text, ofHeader: path.last ?? "")))
        secretPieces.formUnion(Set(Self.pieces(of: value)).subtracting(harmless))
    }

    private static func pieces(of value: JSON) -> [ArraySlice<UInt8>] {
        let bytes = Array((value.stringValue ?? "").lowercased().utf8)
        return bytes.indices.dropLast(pieceLength - 1).map { bytes[$0..<$0 + pieceLength] }
    }
}
