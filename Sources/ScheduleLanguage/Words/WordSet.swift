/// A set of words written as one text.
typealias WordSet = Set<String>

extension Set<String> {
    /// Words between spaces or line breaks.
    init(_ text: StaticString) { self.init(text.parts { $0 == .space || $0 == .lineBreak }) }
}

/// Phrases of several words; the longest that stands at a place counts.
struct PhraseTable: Sendable {
    /// The words of each phrase, by the first of them.
    private let phrases: [String: [[String]]]

    /// One phrase a line or separated by "|".
    init(_ text: StaticString) {
        let phrases = text.parts { $0 == UInt8(ascii: "|") || $0 == .lineBreak }
        self.phrases = Dictionary(grouping: phrases.map { $0.split(separator: " ").map(String.init) }) { $0[0] }
    }

    /// The place behind the longest phrase that stands at that place.
    func end(in reader: Reader, at index: Int) -> Int? {
        guard reader.kind(index) == .word else { return nil }
        return phrases[reader.word(index)]?.filter { phrase in
            phrase.indices.allSatisfy { reader.word(index + $0) == phrase[$0] }
        }
        .map { index + $0.count }.max()
    }
}

extension StaticString {
    /// Splitting bytes is several times as fast as splitting characters, and the first prompt waits for all tables.
    fileprivate func parts(separatedBy isSeparator: (UInt8) -> Bool) -> [String] {
        withUTF8Buffer { bytes in bytes.split(whereSeparator: isSeparator).map { String(decoding: $0, as: UTF8.self) } }
    }
}
