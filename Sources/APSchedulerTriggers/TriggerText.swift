/// A scanner for dates and cron expressions. A method that fails to match consumes nothing.
struct TriggerText {
    private(set) var rest: Substring

    init(_ text: Substring) { rest = text }

    var isAtEnd: Bool { rest.isEmpty }

    mutating func take(_ character: Character) -> Bool {
        guard rest.first == character else { return false }
        rest.removeFirst()
        return true
    }

    /// Parses a number whose count of digits is within `counts`. A number that overflows becomes `Int.max`.
    mutating func number(digits counts: ClosedRange<Int> = 1...Int.max) -> Int? {
        let digits = rest.prefix { $0.isASCII && $0.isNumber }.prefix(counts.upperBound)
        guard digits.count >= counts.lowerBound else { return nil }
        rest = rest[digits.endIndex...]
        return Int(digits) ?? .max
    }

    /// Consumes a run of ASCII letters. Returns nil if there is none.
    mutating func word() -> Substring? {
        let letters = rest.prefix { $0.isASCII && $0.isLetter }
        guard !letters.isEmpty else { return nil }
        rest = rest[letters.endIndex...]
        return letters
    }
}
