/// Reads one text for a `SecretWalk` and collects the edits. This file finds where secrets stand;
/// `SecretFinder+Values.swift` takes them.
///
/// Outside JSON, a quote or a backslash may be syntax or part of a value. Such text is read both as it is and with its
/// escapes decoded, and whatever either reading finds is replaced.
struct SecretFinder {
    /// Escaped texts within escaped texts are read this deep.
    private static let maximumDepth = 8

    let text: ScannedText
    let walk: SecretWalk
    private let depth: Int
    /// They may overlap.
    var edits: [TextEdit] = []
    /// The end of the last value without quotes. It may have been taken too far, so names in it are still read.
    var endOfBareValue = 0
    /// The end of the last value that was read as a shell would read it.
    var endOfShellWord = 0
    /// The end of the lines that are indented under a secret's name.
    var endOfSecretBlock = 0
    /// The last `@` in an address of a database driver.
    var endOfDriverLogin = 0
    private(set) var hasSeenCurl = false
    private(set) var endOfJSON = 0
    /// The end of the last path in which tokens were looked for.
    var endOfPath = 0
    var pair = Pair()
    var endOfPair = 0
    private var isInSecretTable = false

    init(_ text: ScannedText, walk: SecretWalk, depth: Int = 0) {
        (self.text, self.walk, self.depth) = (text, walk, depth)
    }

    var rewritten: [UInt8] {
        var result: [UInt8] = []
        var place = text.start
        for edit in allEdits {
            result += text[place..<edit.range.lowerBound]
            result += edit.text
            place = edit.range.upperBound
        }
        return result + text[place..<text.end]
    }

    /// The edits in the order of the text, with those of the known secrets.
    private var allEdits: [TextEdit] {
        // A match with JSON's own quotes or escapes would break it. The decoded strings have been searched too.
        let repetitions = walk.known.edits(in: text).filter { edit in
            edit.range.lowerBound >= endOfJSON || !text[edit.range].contains { $0.isOne(of: "\"\\") }
        }
        return TextEdit.merged(edits + repetitions)
    }

    mutating func scan() {
        endOfJSON = depth < Self.maximumDepth ? text.endOfJSON : text.start
        var place = text.start
        while place < endOfJSON {
            if text[place].isOne(of: "{}") { pair = Pair() }
            place = text[place].isOne(of: "\"") ? scanJSONString(at: place) : place + 1
        }

        let unescaped = decoded(endOfJSON..<text.end, .backslash)
        if place == text.start { place = scanLine(at: place) }
        while place < text.end {
            let byte = text[place]
            if byte.isLineBreak {
                place = scanLine(at: place + 1)
            } else if byte.beginsName || byte.isQuote && !text[place - 1].isOne(of: "\\") {
                // Only the last reading decodes percent signs, or the work would double at each depth.
                place = scanName(at: place, decodesValue: unescaped == nil)
            } else if byte.isOne(of: ":"), text.has("://", at: place) {
                let login = text.endOfLogin(from: place + 3)
                if let login { decoding(place + 3..<login, .percent) { $0.takeSecret($0.text.whole, .login) } }
                if text[place - 1].isOne(of: "psPS") { takeTokens(inURLFrom: login ?? place + 3) }
                place += 3
            } else {
                if byte.isOne(of: "{}") { pair = Pair() }
                if byte.isOne(of: "/"), text.has("/__sink/", at: place) { takeTokens(inURLFrom: place) }
                if byte.isOne(of: "@") { takeDriverPassword(before: place) }
                place += 1
            }
        }
        if let unescaped { reading(unescaped) { $0.scan() } }
    }

    /// Calls `read` with a finder for the decoded text of a range.
    mutating func decoding(_ range: Range<Int>, _ escaping: EscapedText.Escaping, _ read: (inout Self) -> Void) {
        if let decoded = decoded(range, escaping) { return reading(decoded, read) }
        var inner = SecretFinder(ScannedText(text, range), walk: walk, depth: depth)
        read(&inner)
        edits += inner.edits
    }

    private func decoded(_ range: Range<Int>, _ escaping: EscapedText.Escaping) -> EscapedText? {
        depth < Self.maximumDepth ? EscapedText(text[range], escaping) : nil
    }

    private mutating func reading(_ decoded: EscapedText, _ read: (inout Self) -> Void) {
        var inner = SecretFinder(ScannedText(decoded.bytes), walk: walk, depth: depth + 1)
        read(&inner)
        edits += inner.allEdits.map(decoded.inOriginal)
    }

    // Each of these returns the place at which the scan goes on.

    /// A string, and the value behind it if it is a secret's name.
    private mutating func scanJSONString(at start: Int) -> Int {
        let closing = text.closingQuote(of: start)
        takeListedPair(from: start)
        // Most strings are one word, which cannot hold both a name and a value.
        if text.skipping(from: start + 1, while: \.beginsName) < closing {
            decoding(start + 1..<closing, .backslash) { $0.scan() }
        } else if text[start + 1].isOne(of: "-"), let end = takeArgument(of: start + 1..<closing) {
            return end
        } else {
            takeKey(start + 1..<closing)
        }
        guard let field = text.field(at: start) else { return closing + 1 }
        takePair(with: field)
        guard let name = name(of: field) else { return closing + 1 }
        return takeValue(from: field.end, name, in: .json)
    }

    /// Takes the line's value if the line is part of a secret object of YAML or TOML.
    private mutating func scanLine(at line: Int) -> Int {
        let start = text.content(ofLine: line)
        if text[text.skipping(from: line, while: \.isSpace)].isOne(of: "-") { pair = Pair() }
        guard start >= endOfBareValue, !text[start].isOne(of: "#\n") else { return start }
        if start >= endOfSecretBlock, let parts = text.tableName(at: start) {
            isInSecretTable = parts.contains { SecretName($0) != nil }
            return start
        }
        guard isInsideSecret(start) else { return start }
        // In YAML, `abc=` is a value.
        guard let field = text.field(at: start), isInSecretTable || !field.hasEqualsSign else {
            return takeValue(from: start, .doubtful, in: .line)
        }
        return takeValue(from: field.end, name(of: field) ?? .doubtful, in: .line)
    }

    /// A field, or a word that announces a secret, as `Bearer` does.
    private mutating func scanName(at start: Int, decodesValue: Bool) -> Int {
        let next = text[start].isQuote ? start + 1 : text.endOfName(from: start)
        let word = start..<next
        takeKey(word)
        if text[start].isQuote { takeListedPair(from: start) }
        if text[start].isOne(of: "-"),
            let end = takePrivateKey(after: word) ?? takeCurlLogin(after: word) ?? takeArgument(of: word)
        {
            return end
        }
        guard let field = text.field(at: start) else {
            if let header = text.header(named: word), let name = name(of: header) {
                return takeValue(from: header.end, name, in: text.setting(of: header))
            }
            if word.count == 4, text.has("curl", at: start) { hasSeenCurl = true }
            takeCredentials(after: word)
            return next
        }
        // Two stray quotes may have other fields between them.
        let isOneName = !text[start].isQuote || !text[field.name].contains { $0.isOne(of: ":=\n") }
        guard isOneName else { return next }
        takePair(with: field)
        if let name = name(of: field), !text.isProse(field) {
            return takeValue(from: field.end, name, in: text.setting(of: field))
        }
        guard field.hasEqualsSign, decodesValue, !text[start].isQuote else { return next }
        let value = field.end..<text.skipping(from: field.end) { $0.beginsName || $0.isOne(of: "~*!'()/") }
        if let decoded = decoded(value, .form) { reading(decoded) { $0.scan() } }
        return next
    }

    func isInsideSecret(_ place: Int) -> Bool { isInSecretTable || place < endOfSecretBlock }

    func name(of field: TextField) -> SecretName? {
        let written = text[field.name]
        let word = EscapedText(written, field.isQuoted ? .backslash : .percent)?.bytes[...] ?? written
        let isInQuery = field.hasEqualsSign && text[field.start - 1].isOne(of: "?&")
        return SecretName(word, isInQuery: isInQuery) ?? (hasRandomKey(field, named: word) ? .doubtful : nil)
    }

    /// `STRIPE_KEY` is a secret and `sortKey` is none, and only their values tell them apart.
    private func hasRandomKey(_ field: TextField, named word: ArraySlice<UInt8>) -> Bool {
        guard SecretName.isKeyOfSomething(word) else { return false }
        let start = text.skipping(from: field.end) { $0.isSpace || $0.isQuote }
        let limit = min(text.end, start + 256)
        let end = ScannedText(text, min(start, limit)..<limit).skipping(from: start) {
            $0.beginsName || $0.isOne(of: "+*")
        }
        return start < end && SecretShape.isToken(text[start..<end])
    }
}
