/// Reads number words as numbers: "twenty-five", "the thirty first", "a dozen".
enum NumberWords {
    static func merged(_ tokens: [Token]) -> [Token] {
        var result: [Token] = []
        var index = 0
        while index < tokens.count {
            var token = tokens[index]
            let (kind, next) = number(in: tokens, at: index) ?? (token.kind, index + 1)
            token.kind = kind
            token.source = token.source.lowerBound..<tokens[next - 1].source.upperBound
            if next > index + 1 { token.text = tokens[index..<next].map(\.text).joined(separator: " ") }
            // "at seventeen hundred" is `1700`.
            if token.text.hasSuffix(" hundred"), result.last?.text == "at", case .number(let value) = kind {
                token.text = "\(value)"
            }
            result.append(token)
            index = next
        }
        return result
    }

    private static func number(in tokens: [Token], at index: Int) -> (Token.Kind, next: Int)? {
        func word(_ index: Int) -> String {
            index < tokens.count && tokens[index].kind == .word ? tokens[index].text : ""
        }
        let first = word(index)
        if let ordinal = Lexicon.ordinal(first) { return (.ordinal(ordinal), index + 1) }
        if first == "half", word(index + 1) == "a", word(index + 2) == "dozen" { return (.number(6), index + 3) }
        // "zero nine hundred", "oh six hundred hours"
        if ["zero", "oh", "o"].contains(first), word(index + 2) == "hundred",
            let hour = Lexicon.numbers[word(index + 1)], (0...9).contains(hour)
        {
            return (.clock(WrittenClock(hour: hour)), index + 3)
        }
        // "a hundred", "two hundred and fifty"
        if word(index + 1) == "hundred", let hundreds = first == "a" ? 1 : Lexicon.numbers[first] {
            let place = word(index + 2) == "and" ? index + 3 : index + 2
            let rest = hundreds < 10 && word(place + 1) != "hundred" ? number(in: tokens, at: place) : nil
            guard case (.number(let rest), let next)? = rest else { return (.number(100 * hundreds), index + 2) }
            return (.number(100 * hundreds + rest), next)
        }
        guard let value = Lexicon.numbers[first] else { return nil }
        if value >= 20, value % 10 == 0 {
            // The "five" of "twenty five", also behind a hyphen.
            let next = index + 1 < tokens.count && tokens[index + 1].isHyphen ? index + 2 : index + 1
            let last = word(next)
            if let units = Lexicon.numbers[last], (1...9).contains(units) { return (.number(value + units), next + 1) }
            if let units = last == "second" ? 2 : Lexicon.ordinal(last), (1...9).contains(units) {
                return (.ordinal(value + units), next + 1)
            }
        }
        return (.number(value), index + 1)
    }
}
