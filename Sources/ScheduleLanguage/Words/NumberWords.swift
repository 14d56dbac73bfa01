/// Reads number words as numbers: "twenty-five", "the thirty first", "a dozen".
enum NumberWords {
    static func merged(_ tokens: [Token]) -> [Token] {
        var result: [Token] = []
        result.reserveCapacity(tokens.count)
        var index = 0
        while index < tokens.count {
            var token = tokens[index]
            let found = token.kind == .word ? number(in: tokens, at: index) : nil
            if let (kind, next) = found {
                token.kind = kind
                token.text = tokens[index..<next].map(\.text).joined(separator: " ")
                token.source = token.source.lowerBound..<tokens[next - 1].source.upperBound
            }
            index = found?.next ?? index + 1
            result.append(token)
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
        guard let value = Lexicon.numbers[first] else { return nil }
        if value >= 20, value % 10 == 0 {
            // Reads the "five" of "twenty five" or "twenty-five".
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
