/// Secrets to find in any text, in one pass however many there are.
package struct KnownSecrets {
    private static let shortest = 6

    private var replacements: [ArraySlice<UInt8>: [UInt8]] = [:]
    /// The lengths of the secrets with each beginning, the longest first.
    private var lengths: [UInt64: [Int]] = [:]

    package init() {}

    /// Leaves out a secret that would also match where it is none: a short one, an ordinary word, a date.
    package mutating func add(_ secret: String, replacement: String) {
        let bytes = Array(secret.utf8)
        let isMixed = bytes.contains(where: \.isLetter) && bytes.contains(where: \.isDigit)
        let shortestUnmixed = bytes.allSatisfy(\.isLetter) ? 11 : 8
        let minimum = isMixed ? Self.shortest : shortestUnmixed
        let isDate = bytes.prefix(10).map { $0.isDigit ? 0x30 : $0 }.elementsEqual("0000-00-00".utf8)
        guard bytes.count >= minimum, !isDate else { return }
        replacements[bytes[...]] = Array(replacement.utf8)
        let beginning = Self.beginning(ScannedText(bytes), at: 0)
        let others = lengths[beginning] ?? []
        if !others.contains(bytes.count) { lengths[beginning] = (others + [bytes.count]).sorted(by: >) }
    }

    /// Masks the beginning of a secret in a quotation that was cut short with `…`.
    package func maskingCutSecret(in quotation: String) -> String {
        guard let cut = quotation.lastIndex(of: "…") else { return quotation }
        let text = ScannedText(Array(quotation[..<cut].utf8))
        let start = text.whole.first { place in
            lengths[Self.beginning(text, at: place)] != nil
                && replacements.keys.contains { $0.starts(with: text[place..<text.end]) }
        }
        return start.map { text.string(0..<$0) + SecretWalk.hidden + quotation[cut...] } ?? quotation
    }

    func edits(in text: ScannedText) -> [TextEdit] {
        guard !lengths.isEmpty else { return [] }
        var edits: [TextEdit] = []
        var place = text.start
        while place + Self.shortest <= text.end {
            let edit = lengths[Self.beginning(text, at: place)].flatMap { match(text, place..<text.end, $0) }
            if let edit { edits.append(edit) }
            place = edit?.range.upperBound ?? place + 1
        }
        return edits
    }

    private func match(_ text: ScannedText, _ rest: Range<Int>, _ lengths: [Int]) -> TextEdit? {
        for length in lengths where length <= rest.count {
            let range = rest.lowerBound..<rest.lowerBound + length
            guard let replacement = replacements[text[range]] else { continue }
            // A short secret or a number occurs by chance inside an ID or a hash.
            let mustStandAlone = length < 8 || text[range].allSatisfy(\.isDigit)
            let neighbours = [range.lowerBound - 1, range.upperBound]
            if mustStandAlone, neighbours.contains(where: { text[$0].isLetterOrDigit }) { continue }
            return TextEdit(range: range, text: replacement)
        }
        return nil
    }

    private static func beginning(_ text: ScannedText, at place: Int) -> UInt64 {
        var (result, index) = (UInt64(0), place)
        while index < place + shortest {
            result = result << 8 | UInt64(text[index])
            index += 1
        }
        return result
    }
}
