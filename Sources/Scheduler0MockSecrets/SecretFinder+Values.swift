#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The functions that return a place return the one at which the scan goes on. That is the earliest end that the value
/// can have, so that a value which is taken too far does not hide the next secret's name.
extension SecretFinder {
    /// Takes what follows a secret's name and its sign.
    mutating func takeValue(from sign: Int, _ name: SecretName, in setting: TextField.Setting) -> Int {
        let start = text.skipping(from: sign) { setting == .json ? $0.isBlank : $0.isSpace && setting != .query }
        if name == .plural, isCountOrRows(at: start) { return start }
        if text[start].isQuote { return takeQuoted(at: start, name, in: setting) }
        if text[start].isOne(of: "{[") {
            let end = takeLeaves(at: start, isJSON: setting == .json)
            if !text.canEndValue(at: end, in: setting) { takeLines(from: start, through: end) }
            return end
        }
        // In an INI file, the indented lines after `name =` are one value.
        let isContinued = setting == .line && text.followsEqualsSign(start) && text[start + 1].isSpace
        guard text[start].isLineBreak, !isContinued else { return takeBare(at: start, name, in: setting) }
        guard start >= max(endOfSecretBlock, endOfBareValue), setting != .query else { return start }
        endOfSecretBlock = text.endOfLines(from: start)
        // JSON that is quoted in other text may have the value on the next line, without indentation.
        let next = text.skipping(from: start, while: \.isBlank)
        let isValue = text[next].isOne(of: "\"{") && text.field(at: next) == nil
        return isValue ? takeValue(from: next, name, in: setting) : start
    }

    private func isCountOrRows(at start: Int) -> Bool {
        if text[start].isDigit { return text.isNumber(start..<text.endOfWord(from: start)) }
        return text[start].isOne(of: "[") && text[text.skipping(from: start + 1, while: \.isBlank)].isOne(of: "{")
    }

    private mutating func takeQuoted(at start: Int, _ name: SecretName, in setting: TextField.Setting) -> Int {
        let closings = text.closingQuotes(of: start).sorted()
        let last = closings[closings.count - 1]
        let possible = closings.filter { text.canEndValue(at: $0 + 1, in: setting) }
        for closing in possible.isEmpty ? [closings[0]] : possible {
            decoding(start + 1..<closing, .backslash) { $0.takeSecret($0.text.whole, name) }
        }
        takeShellWord(at: start)
        if last != possible.last {
            takeLines(from: start, through: last)
            // Python has wrapped the string, and its next part follows.
            if setting == .list, text[last + 1].isLineBreak { return last + 1 }
        }
        let earliest = min((possible.first ?? closings[0]) + 1, text.end)
        guard setting == .line, !isInsideSecret(start) else { return earliest }
        // In a properties file a quote is an ordinary character, and the next line has another field.
        return text[start..<earliest].firstIndex(where: \.isLineBreak) ?? earliest
    }

    /// Takes the strings that a shell joins to escape a quote, as in `name='a'"'"'b'`.
    private mutating func takeShellWord(at start: Int) {
        guard start >= endOfShellWord, text[start].isOne(of: "'"), text.followsEqualsSign(start) else { return }
        let closing = text.skipping(from: start + 1) { !$0.isOne(of: "'") }
        guard text.has(#"'"'"'"#, at: closing) || text.has(#"'\''"#, at: closing) else { return }
        endOfShellWord = text.endOfShellWord(from: start)
        takeSecret(start..<endOfShellWord, .secret)
    }

    /// Takes a value that goes on after its closing quote or bracket.
    private mutating func takeLines(from start: Int, through closing: Int) {
        guard closing > endOfBareValue else { return }
        endOfBareValue = text.endOfLines(from: start, through: closing)
        takeSecret(start..<endOfBareValue, .secret)
    }

    private mutating func takeBare(at start: Int, _ name: SecretName, in setting: TextField.Setting) -> Int {
        let word = firstWord(from: start)
        // The first word may be the whole secret, so it is also looked for elsewhere.
        guard start >= endOfBareValue else {
            takeScalar(word, name, isJSON: false)
            return word.upperBound
        }
        endOfBareValue = text.endOfBareValue(from: start, in: setting)
        let value = start..<max(start, text.skippingBack(from: endOfBareValue, while: \.isBlank))
        if setting == .query {
            decoding(value, .percent) { $0.takeSecret($0.text.whole, name) }
        } else if word == value {
            takeScalar(value, name, isJSON: setting == .json)
        } else {
            takeSecret(value, name == .key ? .secret : name)
            if word.upperBound <= value.upperBound { takeScalar(word, name, isJSON: false) }
        }
        return min(word.upperBound, value.upperBound)
    }

    /// The first word of a value, after the `|` or `>-` of a block of YAML. A scheme and its credentials count as one.
    private func firstWord(from value: Int) -> Range<Int> {
        let first = value..<text.endOfWord(from: value)
        if text.isScheme(first) {
            return value..<text.endOfWord(from: text.skipping(from: first.upperBound, while: \.isSpace))
        }
        guard text[value].isOne(of: "|>"), first.count <= 3 else { return first }
        let next = text.skipping(from: first.upperBound, while: \.isBlank)
        return next..<text.endOfWord(from: next)
    }

    /// Takes every value inside an object or an array.
    private mutating func takeLeaves(at start: Int, isJSON: Bool) -> Int {
        var (place, open) = (start, 0)
        // The items of a secret array are what its name says. Those of an object have names of their own.
        var name = SecretName.secret
        repeat {
            let byte = text[place]
            if byte.isLineBreak, !isJSON, text.field(at: place + 1)?.hasEqualsSign == true {
                // This is the next line of a properties file, so the bracket was an ordinary character.
                takeLines(from: start, through: place)
                return place
            }
            if byte.isBlank || byte.isOne(of: "{}[],") {
                if byte.isOne(of: "{[") { open += 1 }
                if byte.isOne(of: "}]") { open -= 1 }
                place += 1
            } else if let key = key(at: place) {
                name = self.name(of: key)?.isCertain == true ? .secret : .doubtful
                place = key.end
            } else if byte.isQuote {
                place = takeQuoted(at: place, name, in: isJSON ? .json : .list)
            } else {
                let end = text.skipping(from: place) { !$0.isBlank && !$0.isOne(of: "{}[],") }
                takeScalar(place..<end, name, isJSON: true)
                place = end
            }
        } while open > 0 && place < text.end
        return place
    }

    /// The key at a place in an object. `abc=` is none: it may be Base64.
    private func key(at place: Int) -> TextField? {
        guard text[text.skippingBack(from: place, while: \.isSpace) - 1].isOne(of: "{,\n"),
            let field = text.field(at: place), !text[field.name.upperBound + 1].isQuote
        else { return nil }
        return text[field.name.upperBound].isOne(of: "=") ? nil : field
    }

    private mutating func takeScalar(_ range: Range<Int>, _ name: SecretName, isJSON: Bool) {
        // That a secret is null, true or false is what a reader needs to know, and no secret.
        guard !text.isKeyword(range) else { return }
        if isJSON, text.isNumber(range) { offer(range, .number, name) } else { takeSecret(range, name) }
    }

    /// Takes the token or login behind `Bearer` or `Basic` in any text, unless these are ordinary words.
    mutating func takeCredentials(after word: Range<Int>) {
        guard text[word.upperBound].isSpace, text[word.upperBound - 1].isOne(of: "rRcC") else { return }
        let scheme = text.string(word).lowercased()
        let start = text.skipping(from: word.upperBound, while: \.isSpace)
        if scheme.hasSuffix("basic") {
            _ = takeBasicLogin(start..<text.skipping(from: start) { $0.isLetterOrDigit || $0.isOne(of: "+/=") })
        } else if scheme.hasSuffix("bearer") {
            let end = text.skipping(from: start) { !$0.isBlank && !$0.isOne(of: "'\"\\") }
            let token = start..<max(start, text.skippingBack(from: end, while: \.endsClause))
            if token.count >= (text[token].contains(where: \.isDigit) ? 8 : 20) { offer(token, .text) }
        }
    }

    /// Takes a whole value, except blanks at its ends. A scheme stays, because it says what kind of login was tried.
    mutating func takeSecret(_ whole: Range<Int>, _ name: SecretName) {
        var range = text[whole].drop(while: \.isBlank).indices
        while text[range].last?.isBlank == true { range = range.dropLast() }
        if name == .login { return takeLogin(range) }
        if name == .plural, text.isNumber(range) || text.isKeyword(range) { return }
        let first = text[range].prefix { !$0.isBlank }.indices
        if first != range, text.isScheme(first) {
            range = text.skipping(from: first.upperBound, while: \.isBlank)..<range.upperBound
            if text.string(first).lowercased() == "basic", takeBasicLogin(range) { return }
        }
        offer(range, name == .key ? .key : .text, name)
    }

    /// A user without a password may be a token.
    private mutating func takeLogin(_ range: Range<Int>) {
        guard !offer(range, .login) else { return }
        let colon = text[range].firstIndex(of: UInt8(ascii: ":")) ?? range.upperBound
        offer(colon + 1 < range.upperBound ? colon + 1..<range.upperBound : range.lowerBound..<colon, .text)
    }

    /// Returns whether the range is a login in Base64.
    private mutating func takeBasicLogin(_ range: Range<Int>) -> Bool {
        guard let login = Data(base64Encoded: text.string(range)).map({ [UInt8]($0) }),
            login.contains(UInt8(ascii: ":")), String(validating: login, as: UTF8.self) != nil
        else { return false }
        if !offer(range, .login), case let rewritten = walk.rewrite(login, as: .login), rewritten != login {
            edits.append(TextEdit(range: range, text: Array(Data(rewritten).base64EncodedString().utf8)))
        }
        return true
    }

    /// Returns whether the secret was replaced.
    @discardableResult
    mutating func offer(_ range: Range<Int>, _ form: Secret.Form, _ name: SecretName = .secret) -> Bool {
        let secret = Secret(value: text.string(range), form: form, isCertain: name.isCertain)
        guard !range.isEmpty, let new = walk.replacement(secret) else { return false }
        edits.append(TextEdit(range: range, text: Array(new.utf8)))
        return true
    }
}
