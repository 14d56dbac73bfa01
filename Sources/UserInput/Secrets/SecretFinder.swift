/// Reads one text for a `SecretWalk` and collects the edits. This file finds where secrets stand;
/// `SecretFinder+Values.swift` takes them.
struct SecretFinder {
    /// Escaped texts within escaped texts are read this deep.
    private static let maximumDepth = 8
    private static let longestLogin = 4_096

    let bytes: [UInt8]
    let walk: SecretWalk
    private let depth: Int
    /// In the order of the text.
    var edits: [TextEdit] = []

    init(_ bytes: [UInt8], walk: SecretWalk, depth: Int = 0) {
        (self.bytes, self.walk, self.depth) = (bytes, walk, depth)
    }

    var rewritten: [UInt8] {
        var result: [UInt8] = []
        var place = 0
        for edit in allEdits {
            result += bytes[place..<edit.range.lowerBound]
            result += edit.text
            place = edit.range.upperBound
        }
        return place == 0 ? bytes : result + bytes[place...]
    }

    /// With the known secrets between them.
    private var allEdits: [TextEdit] {
        var all: [TextEdit] = []
        var place = 0
        for edit in edits {
            all += walk.known.edits(in: bytes, place..<edit.range.lowerBound)
            all.append(edit)
            place = edit.range.upperBound
        }
        return all + walk.known.edits(in: bytes, place..<bytes.count)
    }

    mutating func scan(_ range: Range<Int>) {
        var place = range.lowerBound
        while place < range.upperBound {
            let byte = bytes[place], rest = place..<range.upperBound
            if byte == UInt8(ascii: "\""), depth < Self.maximumDepth {
                place = scanString(rest)
            } else if byte.isLetter {
                place = scanWord(rest, after: range.lowerBound..<place)
            } else if byte == UInt8(ascii: ":"), bytes[rest].starts(with: "://".utf8) {
                place = scanAuthority(rest.dropFirst(3))
            } else {
                place += 1
            }
        }
    }

    /// Calls `read` with the decoded text of a range.
    mutating func decoding(
        _ range: Range<Int>, _ escaping: EscapedText.Escaping, _ read: (inout SecretFinder, Range<Int>) -> Void
    ) {
        guard depth < Self.maximumDepth, bytes[range].contains(escaping.mark) else { return read(&self, range) }
        let text = EscapedText(bytes, range, escaping)
        var inner = SecretFinder(text.bytes, walk: walk, depth: depth + 1)
        read(&inner, text.bytes.indices)
        edits += inner.allEdits.map(text.inOriginal)
    }

    // Each of these reads from the start of `rest` and returns where it stopped.

    /// A JSON string, and the value behind it if it is a secret's name.
    private mutating func scanString(_ rest: Range<Int>) -> Int {
        let content = quoted(rest), after = min(content.upperBound + 1, rest.upperBound)..<rest.upperBound
        decoding(content, .json) { $0.scan($1) }
        let colon = end(of: after, while: \.isBlank)
        guard colon < rest.upperBound, bytes[colon] == UInt8(ascii: ":"), let name = name(content, .json) else {
            return after.lowerBound
        }
        return takeValue(colon + 1..<rest.upperBound, name, isJSON: true)
    }

    /// `name=value`, `name: value`, `'name': value` or `Bearer token`.
    private mutating func scanWord(_ rest: Range<Int>, after before: Range<Int>) -> Int {
        let word = rest.lowerBound..<end(of: rest) { $0.isLetterOrDigit || $0.isOne(of: "_-[]%") }
        guard word.upperBound < rest.upperBound else { return word.upperBound }
        let isQuoted = bytes[word.upperBound].isOne(of: "'\"")
        let sign = end(of: word.upperBound + (isQuoted ? 1 : 0)..<rest.upperBound) { $0 == UInt8(ascii: " ") }
        guard sign < rest.upperBound else { return word.upperBound }
        let value = sign + 1..<rest.upperBound
        switch bytes[sign] {
        case UInt8(ascii: "="):
            let isInQuery = bytes[before].last?.isOne(of: "?&") == true
            return scanParameter(value, name(word, .percent, isInQuery: isInQuery), isSpaced: sign > word.upperBound)
        case UInt8(ascii: ":"):
            // Not "invalid token: expired", nor the host in "http://auth:8080".
            let previous = bytes[before].last { $0 != UInt8(ascii: " ") }
            let beginsPhrase = previous.map { !$0.isLetterOrDigit && !$0.isOne(of: "/@") } ?? true
            let isField = isQuoted || beginsPhrase && bytes[value].first?.isBlank == true
            guard isField, let name = name(word, .percent) else { return word.upperBound }
            return takeValue(value, name, isJSON: false)
        default:
            guard bytes[word.upperBound] == UInt8(ascii: " ") else { return word.upperBound }
            return takeCredentials(sign..<rest.upperBound, scheme: word) ?? word.upperBound
        }
    }

    /// What follows an equals sign.
    private mutating func scanParameter(_ rest: Range<Int>, _ name: SecretName?, isSpaced: Bool) -> Int {
        let start = isSpaced ? end(of: rest) { $0 == UInt8(ascii: " ") } : rest.lowerBound
        guard start < rest.upperBound else { return start }
        guard let name else {
            // Only an encoded value needs a reading of its own.
            let value = start..<end(of: start..<rest.upperBound) { $0.isLetterOrDigit || $0.isOne(of: "%+-._~*") }
            guard bytes[value].contains(UInt8(ascii: "%")) else { return start }
            decoding(value, .percent) { $0.scan($1) }
            return value.upperBound
        }
        if bytes[start].isOne(of: "'\"") { return takeQuoted(start..<rest.upperBound, name) }
        var value = start..<end(of: start..<rest.upperBound) { !$0.isBlank && $0 != UInt8(ascii: "&") }
        // The punctuation of a sentence that quotes a URL.
        while bytes[value].last?.isOne(of: "'\",;:)") == true { value = value.dropLast() }
        decoding(value, .percent) { $0.takeSecret($1, name) }
        return value.upperBound
    }

    /// What follows the `://` of a URL.
    private mutating func scanAuthority(_ rest: Range<Int>) -> Int {
        let near = rest.prefix(Self.longestLogin), at = UInt8(ascii: "@")
        let authority = rest.lowerBound..<end(of: near) { !$0.isBlank && !$0.isOne(of: "/?#\"'") }
        var login = bytes[authority].lastIndex(of: at)
        let port = bytes[authority].drop { $0 != UInt8(ascii: ":") }.dropFirst()
        if login == nil, !port.allSatisfy(\.isDigit), bytes[authority].first != UInt8(ascii: "[") {
            // No port, so a password: one with an unescaped `/`, or in a quotation that was cut short.
            let stop = end(of: authority.upperBound..<near.upperBound) { !$0.isBlank && !$0.isOne(of: "@:") }
            login = bytes[stop..<near.upperBound].first == at ? stop : port.firstRange(of: "…".utf8)?.lowerBound
        }
        guard let login else { return rest.lowerBound }
        decoding(rest.lowerBound..<login, .percent) { $0.takeSecret($1, .login) }
        return login
    }

    private func name(_ range: Range<Int>, _ escaping: EscapedText.Escaping, isInQuery: Bool = false) -> SecretName? {
        let word = bytes[range].contains(escaping.mark) ? EscapedText(bytes, range, escaping).bytes[...] : bytes[range]
        return isInQuery ? SecretName(word, isInQuery: true) : walk.name(word)
    }

    /// The inside of the string that begins `rest`; up to the end if it is not closed.
    func quoted(_ rest: Range<Int>) -> Range<Int> {
        let quote = bytes[rest.lowerBound]
        var place = rest.lowerBound + 1
        while place < rest.upperBound, bytes[place] != quote { place += bytes[place] == UInt8(ascii: "\\") ? 2 : 1 }
        return rest.lowerBound + 1..<min(place, rest.upperBound)
    }

    func end(of range: Range<Int>, while belongs: (UInt8) -> Bool) -> Int {
        var place = range.lowerBound
        while place < range.upperBound, belongs(bytes[place]) { place += 1 }
        return place
    }
}
