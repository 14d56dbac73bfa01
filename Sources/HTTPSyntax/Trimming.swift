extension StringProtocol {
    /// The string without leading and trailing whitespace, including line breaks.
    package var trimmed: String { String(trimmingEnd(while: \.isWhitespace).drop(while: \.isWhitespace)) }

    /// The string without leading and trailing spaces and tabs, which HTTP ignores around a header's value.
    package var trimmingBlanks: SubSequence {
        func isBlank(_ character: Character) -> Bool { character == " " || character == "\t" }
        return trimmingEnd(while: isBlank).drop(while: isBlank)
    }

    package func trimmingEnd(while isTrimmed: (Character) -> Bool) -> SubSequence {
        guard let last = lastIndex(where: { !isTrimmed($0) }) else { return self[endIndex...] }
        return self[...last]
    }
}
