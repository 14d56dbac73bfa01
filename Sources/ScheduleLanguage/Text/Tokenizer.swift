/// Cuts normalised text into tokens, in one pass from left to right.
struct Tokenizer {
    let letters: [Letter]
    var at = 0
    var tokens: [Token] = []

    init(_ text: String) {
        letters = Self.unquoted(Normaliser.letters(of: text))
        tokens.reserveCapacity(letters.count / 4 + 4)
    }

    /// Removes quotes that enclose the whole prompt, which would otherwise become one opaque token.
    private static func unquoted(_ letters: [Letter]) -> [Letter] {
        let quotes = letters.indices.filter { letters[$0].byte == UInt8(ascii: "\"") }
        guard quotes.count == 2,
            (letters[..<quotes[0]] + letters[(quotes[1] + 1)...]).allSatisfy({ $0.byte == .space })
        else { return letters }
        return Array(letters[(quotes[0] + 1)..<quotes[1]])
    }

    /// The tokens of a prompt, spelling repaired and number words read.
    static func tokens(of text: String) -> [Token] {
        var tokenizer = Tokenizer(text)
        tokenizer.run()
        return NumberWords.merged(SpellingRepair.repaired(CompoundWords.joined(tokenizer.tokens)))
    }

    private mutating func run() {
        while at < letters.count {
            let start = at
            let byte = letters[at].byte
            if byte == .space {
                at += 1
            } else if byte.isDigit || has(":.", at: at) && self.byte(at + 1).isDigit && isSpaced(at) {
                readNumeric()
            } else if byte.isWordLetter {
                readWord()
            } else {
                readMark(byte)
            }
            if at <= start { at = start + 1 }
        }
    }

    // MARK: Helpers

    func byte(_ index: Int) -> UInt8 { letters.indices.contains(index) ? letters[index].byte : 0 }

    /// Whether the byte at `index` is one of `bytes`.
    func has(_ bytes: StaticString, at index: Int) -> Bool { bytes.withUTF8Buffer { $0.contains(byte(index)) } }

    /// Where the run of bytes that satisfy the condition ends.
    func end(from start: Int, while condition: (UInt8) -> Bool) -> Int {
        (min(start, letters.count)..<letters.count).first { !condition(letters[$0].byte) } ?? max(start, letters.count)
    }

    func text(_ range: Range<Int>) -> String {
        String(decoding: range.map { byte($0) == Letter.foreign ? UInt8(ascii: "~") : byte($0) }, as: UTF8.self)
    }

    mutating func add(_ kind: Token.Kind, _ range: Range<Int>, text custom: String? = nil) {
        guard let first = letters[range].first, let last = letters[range].last else { return }
        tokens.append(
            Token(
                kind: kind, text: custom ?? text(range), source: first.source.lowerBound..<last.source.upperBound,
                isSpaced: isSpaced(range.lowerBound), isCapitalised: first.isUpper))
        if letters[range].contains(where: { $0.byte == Letter.foreign }) {
            tokens[tokens.count - 1].foreignSpelling = String(String.UnicodeScalarView(letters[range].map(\.scalar)))
        }
        at = range.upperBound
    }

    func isSpaced(_ index: Int) -> Bool { index == 0 || letters[index - 1].byte == .space }

    /// Whether a token can end before `index`, because no letter or digit is there.
    func isBoundary(_ index: Int) -> Bool { !byte(index).isWordPart }

    // MARK: Words

    private mutating func readWord() {
        let start = at
        let run = end(from: start) { !" ,;\"".utf8.contains($0) }
        if readLink(start..<run) || readEmail(start..<run) || readZoneName(start) || readDate() { return }
        // `a.m.` and `p.m.`, also standing alone after a number and a space
        if has(". ", at: start + 1), let found = meridiem(at: start), found.end > start + 1 {
            return add(.word, start..<found.end, text: found.isAfternoon ? "pm" : "am")
        }
        var stop = end(from: start, while: \.isWordPart)
        // "at9am": the space was left out.
        let wordEnd = end(from: start, while: \.isWordLetter)
        if wordEnd < stop, ["at", "every", "until", "by"].contains(text(start..<wordEnd)) {
            return add(.word, start..<wordEnd)
        }
        // Identifiers (order.created, backup_job, v2.5) stay whole and mean nothing here.
        var isIdentifier = false
        while has("_\\", at: stop) || has(".", at: stop) && (byte(stop + 1).isWordLetter || byte(stop - 1).isDigit),
            byte(stop + 1).isWordPart || has("_", at: stop + 1), !isAbbreviation(start..<stop) || startsDomain(stop + 1)
        {
            isIdentifier = true
            stop = end(from: stop + 1) { $0.isWordPart || $0 == UInt8(ascii: "_") }
        }
        // "nightly-e2e"
        if has("-", at: stop), byte(stop + 1).isWordLetter {
            let last = end(from: stop + 1, while: \.isWordPart)
            if letters[stop..<last].contains(where: \.byte.isDigit) { (isIdentifier, stop) = (true, last) }
        }
        if isIdentifier { return add(.opaque, start..<stop) }
        // "parents' evening"
        if has("'", at: stop), has("s", at: stop - 1), has(" ", at: stop + 1) {
            return add(.word, start..<stop + 1, text: text(start..<stop))
        }
        // `'s`, `n't`, `'ll`, `o'clock` belong to the word they end.
        if has("'", at: stop), byte(stop + 1).isWordLetter { stop = end(from: stop + 1, while: \.isWordLetter) }
        add(.word, start..<stop)
    }

    /// Whether the word names a weekday or a month. `mon.tue` is a mistyped list, while `order.created` is an
    /// identifier.
    private func isAbbreviation(_ range: Range<Int>) -> Bool {
        let word = text(range)
        return Lexicon.weekday(word) != nil || Lexicon.month(word) != nil
    }

    /// Whether a top-level domain starts here, as in `Monday.com`.
    private func startsDomain(_ start: Int) -> Bool {
        ["com", "org", "net", "io", "co", "ai", "app", "dev"].contains(
            text(start..<end(from: start, while: \.isWordLetter)))
    }

    private mutating func readLink(_ run: Range<Int>) -> Bool {
        guard has("hw", at: at), ["http://", "https://", "www."].contains(where: text(run.prefix(8)).hasPrefix) else {
            return false
        }
        add(.link, run)
        return true
    }

    private mutating func readEmail(_ run: Range<Int>) -> Bool {
        guard let sign = run.first(where: { has("@", at: $0) }), sign > run.lowerBound, byte(sign + 1).isWordPart,
            let last = run.last(where: { byte($0).isWordPart }), (sign..<last).contains(where: { has(".", at: $0) })
        else { return false }
        add(.email, run.lowerBound..<last + 1)
        return true
    }

    private mutating func readZoneName(_ start: Int) -> Bool {
        guard has("/", at: end(from: start, while: \.isWordLetter)) else { return false }
        let stop = end(from: start) { $0.isWordPart || "/_-+".utf8.contains($0) }
        guard let name = ZoneNames.identifier(spelledLike: text(start..<stop)) else { return false }
        add(.zoneName, start..<stop, text: name)
        return true
    }

    // MARK: Marks

    private mutating func readMark(_ byte: UInt8) {
        let isName = self.byte(at + 1).isWordLetter
        switch Unicode.Scalar(byte) {
        case "\"": readQuoted(byte)
        case "'" where isName && (isSpaced(at) || has("(", at: at - 1)): readQuoted(byte)
        case "#" where isName: add(.channel, at..<end(from: at + 1) { $0.isWordPart || "-_".utf8.contains($0) })
        case "@" where isMacro: at += 1
        case "@" where isName: add(.opaque, at..<end(from: at + 1) { $0.isWordPart || "-_.".utf8.contains($0) })
        case "@": add(.word, at..<at + 1, text: "at")
        // "+2h", "now + 2 hours"
        case "+" where tokens.isEmpty ? self.byte(at + 1).isDigit : tokens.count == 1 && tokens[0].text == "now":
            tokens = []
            add(.word, at..<at + 1, text: "in")
        case "+" where isSpaced(at) && offset(at: at) != nil && followsTime: readOffset()
        case "&": add(.word, at..<at + 1, text: "and")
        // Skips the slash of a chat command: "/remind me".
        case "/" where at == 0 && has(" ", at: end(from: 1, while: \.isWordLetter)): at += 1
        case "$", "/", "~", "<":
            let stop = end(from: at + 1) { $0.isWordPart || ".,/_-?=&".utf8.contains($0) }
            let isPath = stop > at + 1 && isSpaced(at)
            isPath ? add(.opaque, at..<stop) : add(.mark, at..<at + 1)
        default: add(.mark, at..<at + 1)
        }
    }

    private var followsTime: Bool { tokens.last.map { $0.isClock || ["am", "pm"].contains($0.text) } ?? false }

    /// Whether the `@` precedes a time word, as in `@daily` or `@noon`, and can be skipped.
    private var isMacro: Bool {
        let word = text(at + 1..<end(from: at + 1, while: \.isWordLetter))
        return Lexicon.frequency(word) != nil || Lexicon.clockWord(word) != nil || word == "midnite"
    }

    /// Reads quoted text as one opaque token. A quote that is never closed is skipped as a typo.
    private mutating func readQuoted(_ quote: UInt8) {
        let stop = letters.indices[(at + 1)...].first { place in
            letters[place].byte == quote && (quote == UInt8(ascii: "\"") || isBoundary(place + 1))
        }
        if let stop, stop > at + 1 { add(.opaque, at..<stop + 1) }
    }
}
