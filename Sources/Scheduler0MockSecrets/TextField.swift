/// A name and the sign after it, in a text of any format: `name=`, `name: `, `'name':`, `"name" =` or `env["name"] =`.
struct TextField {
    /// What surrounds a field. It decides where the value can end.
    enum Setting: Equatable {
        case json
        /// `?name=value&`, or a form.
        case query
        /// `--name=value`.
        case option
        /// `-H 'Name: value'`, with its quote.
        case quotation(UInt8)
        /// `{name: value, other: value}` or `user=ada name=value`.
        case list
        /// YAML, TOML, a header, or a line of a properties or `.env` file.
        case line
    }

    /// The place of the name, or of its opening quote.
    let start: Int
    let name: Range<Int>
    let isQuoted: Bool
    let hasEqualsSign: Bool
    /// The place after the sign.
    let end: Int
}

extension ScannedText {
    /// The field that begins at a place.
    func field(at start: Int) -> TextField? {
        let isInQuotes = self[start].isQuote
        let name = isInQuotes ? start + 1..<closingQuote(of: start) : start..<endOfName(from: start)
        guard !name.isEmpty else { return nil }
        let isQuoted = self[name.upperBound].isQuote
        // YAML doubles the quotes of a name that is inside a string.
        var closed = skipping(from: name.upperBound) { isQuoted && $0 == self[name.upperBound] }
        let isSubscript = isInQuotes && self[start - 1].isOne(of: "[") && self[start - 2].isLetter
        if isSubscript, self[closed].isOne(of: "]") { closed += 1 }
        let sign = skipping(from: closed) { isInQuotes ? $0.isBlank : $0.isSpace }
        let hasEqualsSign = self[sign].isOne(of: "=")
        // The colons in `auth:8080` and `token:read` follow no name.
        let isSeparated = isQuoted || self[sign + 1].isBlank || self[sign + 1].isOne(of: "'\"=")
        guard hasEqualsSign || self[sign].isOne(of: ":") && isSeparated else { return nil }
        return TextField(start: start, name: name, isQuoted: isQuoted, hasEqualsSign: hasEqualsSign, end: sign + 1)
    }

    /// An HTTP header without a blank after its colon. Its name, or the option before it, tells it from `auth:8080`.
    func header(named name: Range<Int>) -> TextField? {
        guard self[name.upperBound].isOne(of: ":"), !self[name.lowerBound - 1].isOne(of: "/@") else { return nil }
        let optionEnd = skippingBack(from: name.lowerBound) { $0.isSpace || $0.isQuote || $0.isOne(of: "=") }
        let option = string(skippingBack(from: optionEnd, while: \.beginsName)..<optionEnd)
        let word = string(name).lowercased()
        guard ["-H", "--header"].contains(option) || word.hasPrefix("x-") || word == "authorization" else { return nil }
        return TextField(
            start: name.lowerBound, name: name, isQuoted: false, hasEqualsSign: false, end: name.upperBound + 1)
    }

    /// A name is one word, or two if the second is "key", as in `API key`.
    func endOfName(from start: Int) -> Int {
        let end = skipping(from: start) { $0.beginsName || $0.isOne(of: "[]") }
        let gap = self[end].isOne(of: "\\") ? end + 1 : end
        guard end > start, self[gap].isOne(of: " :/"), self[gap + 1].isOne(of: "kK") else { return end }
        let second = gap + 1..<skipping(from: gap + 1, while: \.beginsName)
        return string(second).lowercased() == "key" ? second.upperBound : end
    }

    /// Whether the field is only a word before a colon, as in "invalid token: expired" or "GET /auth: refused".
    func isProse(_ field: TextField) -> Bool {
        guard !field.isQuoted, !field.hasEqualsSign else { return false }
        if self[field.start - 1].isOne(of: "/@") { return true }
        let isWord = self[field.start].isLetter && !self[field.name].contains(UInt8(ascii: "."))
        return isWord && self[skippingBack(from: field.start) { $0.isOne(of: " ") } - 1].isLetterOrDigit
    }

    /// The setting of a field outside JSON.
    func setting(of field: TextField) -> TextField.Setting {
        let previous = self[field.start - 1]
        if previous.isQuote, !field.isQuoted { return .quotation(previous) }
        guard field.hasEqualsSign else {
            return self[skippingBack(from: field.start, while: \.isBlank) - 1].isOne(of: "{[(,") ? .list : .line
        }
        if previous.isOne(of: "?&") || field.start == start && isForm { return .query }
        if self[field.start].isOne(of: "-") { return .option }
        let margin = skippingBack(from: field.start) { !$0.isLetterOrDigit && !$0.isOne(of: "{(\n") }
        return self[margin - 1].isLineBreak ? .line : .list
    }

    private var isForm: Bool {
        skipping(from: start) { $0.beginsName || $0.isOne(of: "&=[]~*") } == end
            && self[whole].split(separator: UInt8(ascii: "&")).allSatisfy { $0.dropLast().contains(UInt8(ascii: "=")) }
    }

    /// The parts of the name in a line such as `[servers.auth]`, which begins a table of TOML or an INI file.
    func tableName(at start: Int) -> [ArraySlice<UInt8>]? {
        guard self[start].isOne(of: "[") else { return nil }
        let end = skipping(from: start) { !$0.isOne(of: "],=\n") }
        let rest = skipping(from: end) { $0.isSpace || $0.isOne(of: "]") }
        guard self[end].isOne(of: "]"), self[rest].isOne(of: "#\n") else { return nil }
        return self[start..<end].split(separator: UInt8(ascii: ".")) + [self[start..<end]]
    }
}

extension UInt8 {
    var beginsName: Bool { isLetterOrDigit || isOne(of: "_-.%+") }
}
