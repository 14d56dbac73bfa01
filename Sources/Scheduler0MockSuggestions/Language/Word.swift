/// One word of a message, as it is compared and as it was written.
struct Word: Hashable, Sendable {
    /// The word in lower case. Contractions are expanded, so "I'll" becomes the two words "i" and "will".
    let text: String
    /// The word's range in the message, in Unicode scalars. The words of a contraction share one range.
    let range: Range<Int>
    let isCapitalised: Bool
    /// The zero-based index of the word's sentence.
    let sentence: Int
    /// The zero-based index of the word's line.
    let line: Int
    /// Whether punctuation is between this word and the one before in the sentence.
    let followsBreak: Bool

    /// Whether it begins with a digit.
    var isNumeric: Bool { text.utf8.first.map { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) } ?? false }
}
