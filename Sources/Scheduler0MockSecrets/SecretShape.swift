/// Secrets that their own characters give away. `docs/reference/secrets.md` has these rules.
package enum SecretShape {
    /// How the stand-ins of recordings begin. They are recognised where their secrets were, so that a replay masks alike.
    package static let standIn = "masked-"
    package static let keysStandIn = "masked-key-"

    private static let prefixes = words(
        """
        sk_live_ sk_test_ rk_live_ rk_test_ whsec_ sk-ant- sk-proj- sk-or- ghp_ gho_ ghu_ ghs_ ghr_ github_pat_ glpat- \
        xoxa- xoxb- xoxp- xoxr- xoxs- xapp- AIza ya29. shpat_ dop_v1_ \(keysStandIn)
        """)
    /// These also begin ordinary names, so what follows them must look random.
    private static let shortPrefixes = words("sk- SG. hf_ npm_ pypi-")
    private static let shortestKey = 16
    private static let shortestToken = 20

    /// Whether a word is a JWT, or a key with a well-known prefix.
    package static func isKey(_ word: ArraySlice<UInt8>) -> Bool {
        guard word.count > keysStandIn.utf8.count, word[word.startIndex].isOne(of: "esrwgxAydmShnp") else {
            return false
        }
        guard word.count >= shortestKey else { return word.starts(with: keysStandIn.utf8) }
        if word.starts(with: "eyJ".utf8) { return word.count { $0.isOne(of: ".") } >= 2 }
        if word.starts(with: "AKIA".utf8) || word.starts(with: "ASIA".utf8) {
            return word.count == 20 && word.allSatisfy { $0.isCapital || $0.isDigit }
        }
        if prefixes.contains(where: { word.starts(with: $0) }) { return true }
        return shortPrefixes.contains { word.starts(with: $0) && isToken(word.dropFirst($0.count)) }
    }

    /// Whether a segment of a URL's path is long, has letters and digits, and is neither a UUID nor a run of words.
    package static func isToken(_ segment: ArraySlice<UInt8>) -> Bool {
        guard segment.count >= shortestToken, segment.contains(where: \.isDigit), segment.contains(where: \.isLetter)
        else { return false }
        if segment.starts(with: standIn.utf8), segment.last?.isOne(of: "*") == true { return true }
        let parts = withoutUUIDs(segment.split { !$0.isLetterOrDigit })
        let odd = parts.filter { !isWords($0) }
        // One short part, such as `s3v2` or `01T09`, is no token.
        return odd.reduce(0) { $0 + $1.count } >= 10
    }

    /// The rule for a segment after `hooks` and the like, where tokens are usual: a long one is a token, unless it is
    /// plainly words or an order number.
    static func isTokenOfHook(_ segment: ArraySlice<UInt8>) -> Bool {
        guard segment.count >= shortestToken, !segment.contains(where: { $0.isOne(of: "{}$%") }) else { return false }
        let parts = segment.split { !$0.isLetterOrDigit }.map(pieces)
        let words = parts.joined().filter { $0[0].isLetter }
        if words.count == 1, words[0].count <= 8 { return false }
        let hasFewNumbers = parts.allSatisfy { $0.count { $0[0].isDigit } <= 1 }
        let (capitals, letters) = (segment.count(where: \.isCapital), segment.count(where: \.isLetter))
        let isCamelCase =
            4 * capitals <= letters && !zip(segment, segment.dropFirst()).contains { $0.isCapital && $1.isCapital }
        guard isCamelCase || capitals == letters && !segment.contains(where: \.isDigit) else { return true }
        return !(hasFewNumbers && words.allSatisfy { $0.count <= 15 } && canBeSpoken(words, lettersPerWord: 3.5))
    }

    private static func withoutUUIDs(_ parts: [ArraySlice<UInt8>]) -> [ArraySlice<UInt8>] {
        var kept: [ArraySlice<UInt8>] = []
        for part in parts {
            kept.append(part)
            if kept.suffix(5).map(\.count) == [8, 4, 4, 4, 12] { kept.removeLast(5) }
        }
        return kept
    }

    /// Whether letters and digits are a word with a number, such as `INV2026`, or words, such as `oauth2callback`.
    private static func isWords(_ part: ArraySlice<UInt8>) -> Bool {
        let pieces = pieces(of: part)
        let words = pieces.filter { $0[0].isLetter }
        return pieces.count <= 2 && words.joined().count <= 12 || canBeSpoken(words, lettersPerWord: 4)
    }

    /// The words and numbers of `sendInvoice2`, in lower case.
    private static func pieces(of part: ArraySlice<UInt8>) -> [[UInt8]] {
        var pieces: [[UInt8]] = []
        var previous: UInt8?
        for byte in part {
            let isNew = previous.map { $0.isDigit != byte.isDigit || byte.isCapital && !$0.isCapital } ?? true
            if isNew { pieces.append([]) }
            pieces[pieces.count - 1].append(byte | 0x20)
            previous = byte
        }
        return pieces
    }

    private static func canBeSpoken(_ words: [[UInt8]], lettersPerWord: Double) -> Bool {
        func isVowel(_ letter: UInt8) -> Bool { letter.isOne(of: "aeiouy") }
        let letters = Array(words.joined())
        let isHexadecimal = letters.allSatisfy { $0 <= UInt8(ascii: "f") }
        return !isHexadecimal && words.allSatisfy { $0.split(whereSeparator: isVowel).allSatisfy { $0.count <= 4 } }
            && Double(letters.count) >= lettersPerWord * Double(words.count)
            && 10 * letters.count(where: isVowel) >= 3 * letters.count
    }

    private static func words(_ list: String) -> [[UInt8]] { list.split(separator: " ").map { Array($0.utf8) } }
}
