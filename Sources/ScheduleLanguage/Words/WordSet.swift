/// A set of words that can be written as one string literal.
typealias WordSet = Set<String>

extension Set<String> {
    /// Splits the string at spaces and line breaks.
    init(_ text: StaticString) { self.init(text.parts { $0 == .space || $0 == .lineBreak }) }
}

extension Dictionary where Key == String {
    /// Stores each value under all of its names, which are separated by "|".
    init(names: KeyValuePairs<StaticString, Value>) {
        self.init(
            uniqueKeysWithValues: names.flatMap { names, value in
                names.parts { $0 == UInt8(ascii: "|") }.map { ($0, value) }
            })
    }
}

/// A set of phrases to match against a prompt. The longest match wins.
struct PhraseTable: Sendable {
    /// The phrases, keyed by their first word. Each phrase lists the alternatives for each of its words.
    private var phrases: [String: [[[String]]]] = [:]

    /// One phrase a line or separated by "|"; "can/could you" stands for "can you" and "could you".
    init(_ text: StaticString) {
        for phrase in text.parts(separatedBy: { $0 == UInt8(ascii: "|") || $0 == .lineBreak }) {
            let places = phrase.split(separator: " ").map { $0.split(separator: "/").map(String.init) }
            for first in places[0] { phrases[first, default: []].append(places) }
        }
    }

    /// Returns the position after the longest phrase that starts at `index`.
    func end(in reader: Reader, at index: Int) -> Int? {
        phrases[reader.word(index)]?.filter { phrase in
            phrase.indices.allSatisfy { phrase[$0].contains(reader.word(index + $0)) }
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
