/// Joins words that people also write apart or with a hyphen: "bi-weekly", "week end", "mid-day", "o clock".
enum CompoundWords {
    static func joined(_ tokens: [Token]) -> [Token] {
        var result: [Token] = []
        result.reserveCapacity(tokens.count)
        var index = 0
        while index < tokens.count {
            var token = tokens[index]
            let isHyphenated = index + 1 < tokens.count && tokens[index + 1].isHyphen
            let next = isHyphenated ? index + 2 : index + 1
            if isHyphenated, isPhrase(tokens, index, next) {
                // "every-Monday", "day-of-month", "half-past", "nine-thirty"
                index = next
            } else if token.kind == .word, next < tokens.count, tokens[next].kind == .word,
                compounds[token.text]?.contains(tokens[next].text) == true
            {
                // "every day's run"
                token.text += tokens[next].text == "day's" ? "day" : tokens[next].text
                token.source = token.source.lowerBound..<tokens[next].source.upperBound
                index = next + 1
            } else {
                // "at 8 clock"
                if token.text == "clock", result.last?.isNumber == true { token.text = "o'clock" }
                index += 1
            }
            result.append(token)
        }
        return result
    }

    private static func isPhrase(_ tokens: [Token], _ index: Int, _ next: Int) -> Bool {
        if ["every", "each"].contains(tokens[index].text) { return true }
        guard tokens[index].kind == .word, next < tokens.count, tokens[next].kind == .word else { return false }
        let (first, second) = (tokens[index].text, tokens[next].text)
        if second == "numbered" || phrases[first]?.contains(second) == true { return true }
        guard let hour = Lexicon.numbers[first], (1...12).contains(hour) else { return false }
        let isInterval = index > 0 && ["every", "each"].contains(tokens[index - 1].text)
        return !isInterval && ["fifteen", "thirty", "forty", "fifty", "oh"].contains(second)
    }

    private static let phrases: [String: WordSet] = [
        "half": ["past", "to"], "quarter": ["past", "to", "end", "start"], "month": ["end", "start"],
        "year": ["end", "start"], "day": ["of"], "of": ["week", "month"], "non": ["working", "business", "work"],
        "three": ["quarters"],
    ]

    private static let compounds: [String: WordSet] = [
        "bi": ["weekly", "monthly", "annually", "annual", "yearly", "hourly"],
        "semi": ["annually", "annual", "monthly", "weekly", "yearly"],
        "half": ["hourly", "yearly"],
        "quarter": ["hourly"],
        "tri": ["weekly", "monthly"],
        "mid": ["day", "night", "month", "week", "morning", "afternoon"],
        "week": ["day", "days", "end", "ends", "night", "nights"],
        "work": ["day", "days"],
        "o": ["clock"], "o'": ["clock"],
        "some": ["time"],
        "lunch": ["time"],
        "after": ["noons"],
        "to": ["morrow", "night"],
        "e": ["mail", "mails"],
        "every": ["day's"], "post": ["meridiem"], "ante": ["meridiem"],
    ]
}
