/// Splits a free-form date, such as `May 6th, 2031 at 7:08PM`, into numbers, words and marks. A space is a mark.
struct DateTokens {
    enum Token: Equatable {
        /// The digits before the decimal point, and those after it if there is one.
        case number(String, fraction: String?)
        /// A word in lower case, and whether it was written in capitals.
        case word(String, isCapitals: Bool)
        case mark(Character)

        var integer: Int? { if case .number(let digits, _) = self { Int(digits) } else { nil } }

        var word: String? { if case .word(let word, _) = self { word } else { nil } }

        /// Whether the token only separates the parts of a date, and so can be skipped.
        var isFiller: Bool {
            switch self {
            case .number: false
            case .word(let word, _): Self.fillers.contains(word)
            case .mark(let mark): " .,;-/'".contains(mark)
            }
        }

        private static let fillers: Set<String> = [
            "at", "on", "and", "ad", "m", "t", "of", "st", "nd", "rd", "th",
        ]
    }

    let tokens: [Token]
    var position = 0

    init(_ text: String) {
        var tokens: [Token] = []
        var rest = text[...]
        while let first = rest.first {
            if first.wholeNumberValue != nil {
                let run = rest.prefix { $0.wholeNumberValue != nil || $0 == "." || $0 == "," }
                tokens += Self.numbers(run)
                rest = rest[run.endIndex...]
            } else if first.isLetter {
                let letters = rest.prefix { $0.isLetter }
                tokens.append(
                    .word(letters.lowercased(), isCapitals: letters.allSatisfy { $0.isASCII && $0.isUppercase }))
                rest = rest[letters.endIndex...]
            } else {
                tokens.append(.mark(first.isWhitespace ? " " : first))
                rest.removeFirst()
            }
        }
        self.tokens = tokens
    }

    /// `9.5` is one number, and `6.5.2031` is three. A comma counts as a decimal point after two or more digits.
    private static func numbers(_ run: Substring) -> [Token] {
        let parts = run.split(omittingEmptySubsequences: false) { $0.wholeNumberValue == nil }.map(digits)
        let marks = run.filter { $0.wholeNumberValue == nil }
        if parts.count == 2, !parts[1].isEmpty, marks == "." || parts[0].count >= 2 {
            return [.number(parts[0], fraction: parts[1])]
        }
        var tokens: [Token] = []
        for (index, part) in parts.enumerated() {
            if index > 0 { tokens.append(.mark(Array(marks)[index - 1])) }
            if !part.isEmpty { tokens.append(.number(part, fraction: nil)) }
        }
        return tokens
    }

    /// Converts the digits of any script to ASCII.
    private static func digits(_ text: Substring) -> String {
        text.compactMap(\.wholeNumberValue).map(String.init).joined()
    }

    /// Returns the token `offset` places after the next one, or nil if that is beyond the end.
    func peek(_ offset: Int = 0) -> Token? {
        tokens.indices.contains(position + offset) ? tokens[position + offset] : nil
    }

    mutating func take() -> Token? {
        defer { position += 1 }
        return peek()
    }

    /// Consumes the next token if it is this mark, and returns whether it was.
    mutating func take(_ mark: Character) -> Bool {
        guard peek() == .mark(mark) else { return false }
        position += 1
        return true
    }
}
