/// Secrets whose name stands beside them: `--token x`, `[["token", "x"]]` and `{"name": "token", "value": "x"}`.
extension SecretFinder {
    /// What the current object has had of a name and its value.
    struct Pair {
        var name: SecretName?
        var value: TextField?
    }

    /// The words that follow an option in a sentence, as in "give --password and --username".
    private static let prose: Set = [
        "a", "an", "and", "are", "as", "but", "can", "for", "from", "has", "if", "in", "instead", "is", "must", "needs",
        "not", "of", "on", "or", "that", "the", "to", "too", "was", "when", "with",
    ]

    /// Takes the argument of an option that is named like a secret, in a command line or in a list of arguments.
    mutating func takeArgument(of option: Range<Int>) -> Int? {
        guard !text.has("--no-", at: option.lowerBound),
            text[text.skipping(from: option.lowerBound, while: isDash)].isLetter
        else { return nil }
        var gap = option.upperBound
        let isInList = text[gap].isQuote && text[gap + 1].isOne(of: ",")
        if isInList { gap += 2 }
        let start = text.skipping(from: gap) { isInList ? $0.isBlank : $0.isSpace }
        guard isInList ? text[start].isQuote : start > gap, let name = SecretName(text[option]), name.isCertain
        else { return nil }
        let first = text[start].isQuote ? start + 1 : start
        guard !text[first].isOne(of: "-$<|&;=\n"),
            !Self.prose.contains(text.string(start..<text.endOfWord(from: start)))
        else { return nil }
        return takeValue(from: start, name, in: isInList ? (start < endOfJSON ? .json : .list) : .option)
    }

    private func isDash(_ byte: UInt8) -> Bool { byte.isOne(of: "-") }

    /// Takes the value of a pair in a list, as in `[["Cookie", "x"]]` or Python's `[('Cookie', 'x')]`.
    mutating func takeListedPair(from quote: Int) {
        func before(_ place: Int) -> Int { text.skippingBack(from: place, while: \.isBlank) - 1 }
        func after(_ place: Int) -> Int { text.skipping(from: place + 1, while: \.isBlank) }
        let bracket = before(quote)
        guard text[bracket].isOne(of: "[("), text[before(bracket)].isOne(of: "[(,") else { return }
        let endOfName = text.skipping(from: quote + 1, while: \.beginsName)
        let comma = after(endOfName)
        let value = after(comma)
        guard text[endOfName].isQuote, text[comma].isOne(of: ","), text[value].isQuote,
            SecretName(text[quote + 1..<endOfName])?.isCertain == true
        else { return }
        let closing = text.closingQuote(of: value)
        guard text[after(closing)].isOne(of: "])") else { return }
        // The pair may also be the heading of a table with two columns.
        decoding(value + 1..<closing, .backslash) { $0.takeSecret($0.text.whole, .doubtful) }
    }

    /// Notes a field `name`, `key`, `header` or `value`, and takes the value once the name is known to be a secret's.
    mutating func takePair(with field: TextField) {
        guard (3...6).contains(field.name.count), text[field.name.lowerBound].isOne(of: "nNkKhHvV") else { return }
        switch text.string(field.name).lowercased() {
        case "value": pair.value = field
        case "name", "key", "header":
            let start = text.skipping(from: field.end) { $0.isSpace || $0.isQuote }
            pair.name = SecretName(text[start..<text.endOfName(from: start)]).flatMap { $0.isCertain ? $0 : nil }
        default: return
        }
        guard let name = pair.name, let value = pair.value else { return }
        pair = Pair()
        // A pair inside an earlier pair's value has been taken with it.
        guard value.end >= endOfPair else { return }
        endOfPair = takeValue(from: value.end, name, in: value.start < endOfJSON ? .json : text.setting(of: value))
    }
}
