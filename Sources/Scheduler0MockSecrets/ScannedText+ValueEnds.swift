/// Where a value ends. The format of a text is not known, so where formats disagree the latest end counts.
extension ScannedText {
    /// Where the string that opens at a place is closed, under each way of escaping a quote. An open string runs to
    /// the end.
    func closingQuotes(of opening: Int) -> [Int] {
        let quote = self[opening]
        var closings = [closingQuote(of: opening)]
        if quote.isOne(of: "'") {
            // YAML doubles a single quote, and a backslash means nothing before it.
            var place = opening - 1
            repeat { place = skipping(from: place + 2) { $0 != quote } } while self[place + 1] == quote
            closings.append(place)
        }
        func isTriple(_ place: Int) -> Bool { (place..<place + 3).allSatisfy { self[$0] == quote } }
        // In YAML, three single quotes begin a string whose first character is a quote.
        if isTriple(opening), quote.isOne(of: "\"") || followsEqualsSign(opening) {
            var place = opening + 2
            repeat { place = closingQuote(of: place) } while place < end && !isTriple(place)
            closings.append(max(place, skipping(from: place) { $0 == quote } - 1))
        }
        return closings
    }

    /// Whether a value in quotes or brackets is complete at this place. It is not in `Cookie: "a"; sid=b`.
    func canEndValue(at place: Int, in setting: TextField.Setting) -> Bool {
        let next = skipping(from: place, while: \.isBlank)
        switch setting {
        case .json: return true
        case .line:
            let rest = skipping(from: place) { $0.isSpace || $0.isOne(of: ",;)]}") }
            return self[rest].isLineBreak || has(" #", at: rest - 1)
        case .list where self[next].isQuote:
            // Python joins strings that follow each other.
            return next > place && field(at: next) != nil
        case .list, .query, .option, .quotation:
            return self[place].isBlank || self[place].isOne(of: ",;&)]}/>") || closesQuotation(at: place)
        }
    }

    /// The end of the first word of a value, which is the earliest end that any format gives it.
    func endOfWord(from start: Int) -> Int { skipping(from: start) { !$0.isBlank && !$0.isOne(of: ",;&'\")]}") } }

    /// The end of a value without quotes.
    func endOfBareValue(from start: Int, in setting: TextField.Setting) -> Int {
        if setting == .line || setting == .list, let end = endOfHeredoc(at: start) { return end }
        switch setting {
        case .json: return endOfWord(from: start)
        case .query:
            let stop = skipping(from: start) { !$0.isBlank && !$0.isOne(of: "&") }
            return max(start, skippingBack(from: stop, while: \.endsClause))
        case .option: return endOfShellWord(from: start)
        case .quotation(let quote):
            let stop = place(from: start) { self[$0].isLineBreak || self[$0] == quote && closesQuotation(at: $0) }
            if self[stop] == quote { return stop }
        case .list:
            let word = start..<endOfWord(from: start)
            if isWholeListItem(word) { return word.upperBound }
        case .line: break
        }
        return endOfLines(from: start)
    }

    /// The end of the line that closes `<<EOT`, or else of the text.
    private func endOfHeredoc(at start: Int) -> Int? {
        guard has("<<", at: start) else { return nil }
        func word(at place: Int) -> ArraySlice<UInt8> { self[place..<skipping(from: place, while: \.beginsName)] }
        let marker = word(at: skipping(from: start) { $0.isOne(of: "<-~ '\"") })
        var stop = lineEnd(from: start)
        while stop < end {
            let content = skipping(from: stop, while: \.isBlank)
            stop = lineEnd(from: content)
            if word(at: content) == marker { break }
        }
        return stop
    }

    /// The first blank that a shell would not take as quoted.
    func endOfShellWord(from start: Int) -> Int {
        var place = start
        while !self[place].isBlank {
            switch self[place] {
            case UInt8(ascii: "'"): place = skipping(from: place + 1) { !$0.isOne(of: "'") } + 1
            case UInt8(ascii: "\""): place = closingQuote(of: place) + 1
            case UInt8(ascii: "\\"): place += 2
            default: place += 1
            }
        }
        return min(place, end)
    }

    func followsEqualsSign(_ place: Int) -> Bool {
        self[skippingBack(from: place, while: \.isSpace) - 1].isOne(of: "=")
    }

    func closesQuotation(at place: Int) -> Bool {
        guard self[place].isQuote, self[place - 1] != self[place], !self[place - 1].isOne(of: "\\") else {
            return false
        }
        return self[place + 1].isBlank || self[place + 1].isOne(of: ",)]}")
    }

    /// Whether the next field, or the end of the list, follows this word.
    private func isWholeListItem(_ word: Range<Int>) -> Bool {
        // A cookie, the parameters of a scheme and a block of YAML have fields of their own.
        guard !word.isEmpty, !isScheme(word), !self[word].contains(where: { $0.isOne(of: "=|>(") }) else {
            return false
        }
        let closed = skipping(from: word.upperBound) { $0.isSpace || $0.isOne(of: ")]}") }
        if closed == end { return true }
        let next = skipping(from: closed) { $0.isBlank || $0.isOne(of: ",;{[") }
        return next > word.upperBound && field(at: next)?.hasEqualsSign == followsEqualsSign(word.lowerBound)
    }

    /// Whether this word names a kind of login, as in an `Authorization` header.
    func isScheme(_ word: Range<Int>) -> Bool {
        ["basic", "bearer", "digest", "token", "negotiate", "apikey"].contains(string(word).lowercased())
    }

    /// The end of a value's line and of the lines that continue it: by their indentation, after a backslash, or as
    /// a key in PEM.
    func endOfLines(from start: Int, through last: Int? = nil) -> Int {
        let line = skippingBack(from: start) { !$0.isLineBreak }
        let content = content(ofLine: line)
        // The lines of a list's item are indented from its dash, and those of a field from its name.
        let indentation = (content == start ? skipping(from: line, while: \.isSpace) : content) - line
        // YAML need not indent a list under its name.
        let mayBeList = self[start].isOne(of: "&!#\n")
        var stop = lineEnd(
            from: has("-----BEGIN", at: start) ? place(from: start) { has("-----END", at: $0) } : last ?? start)
        while case let next = skipping(from: stop, while: \.isBlank), next < end {
            let depth = next - skippingBack(from: next, while: \.isSpace)
            let isItem = mayBeList && (depth == indentation && self[next].isOne(of: "-") || self[next].isOne(of: "#"))
            let isJoined = self[skippingBack(from: stop, while: \.isSpace) - 1].isOne(of: "\\")
            // A value may begin in a line that is itself a continuation, and go on at the same depth.
            let isWrapped = depth > 0 && depth == indentation && !self[next].isOne(of: "#]}") && field(at: next) == nil
            guard depth > indentation || isItem || isJoined || isWrapped && !has("- ", at: next) else { break }
            stop = lineEnd(from: next)
        }
        return stop
    }

    /// The end of the login that follows the `://` of a URL, if there is one.
    func endOfLogin(from start: Int) -> Int? {
        let at = UInt8(ascii: "@")
        let url = place(from: start) { place in
            self[place].isBlank || closesQuotation(at: place) || self[place].isOne(of: ":") && has("://", at: place)
        }
        let authority = self[start..<url].prefix { !$0.isOne(of: "/?#") }
        let port = authority.drop { !$0.isOne(of: ":@") }
        let hasPassword = port.first != at && !port.dropFirst().allSatisfy(\.isDigit) && !self[start].isOne(of: "[")
        guard hasPassword else { return authority.lastIndex(of: at) }
        // A password may have an unescaped `/` or `@`, or be in a quotation that was cut short.
        guard let first = authority.lastIndex(of: at) ?? self[start..<url].firstIndex(of: at) else {
            return port.firstRange(of: "…".utf8)?.lowerBound
        }
        return self[first..<url].prefix { !$0.isOne(of: "=,") }.lastIndex(of: at)
    }
}

extension UInt8 {
    /// The punctuation of a sentence that quotes a URL or a token.
    var endsClause: Bool { isOne(of: "'\",;:)") }
}
