/// Finds the name that a misspelt one probably meant.
package enum EditDistance {
    /// Returns the known word with the smallest edit distance from `word`, or nil if none is close enough.
    package static func nearest(to word: String, among known: some Sequence<String>) -> String? {
        let best = known.map { (word: $0, distance: between(word, $0)) }.min { $0.distance < $1.distance }
        guard let best, best.distance <= 1 + word.count / 4 else { return nil }
        return best.word
    }

    /// The number of insertions, deletions, substitutions and adjacent swaps, ignoring case.
    package static func between(_ one: String, _ other: String) -> Int {
        between(Array(one.lowercased()), Array(other.lowercased()), limit: .max) ?? .max
    }

    /// Returns the case-sensitive edit distance between two byte strings, or nil if it exceeds `limit`.
    package static func between(bytes one: [UInt8], _ other: [UInt8], limit: Int) -> Int? {
        between(one, other, limit: limit)
    }

    private static func between<Letter: Equatable>(_ one: [Letter], _ other: [Letter], limit: Int) -> Int? {
        guard abs(one.count - other.count) <= limit else { return nil }
        var older: [Int] = []
        var last = Array(0...other.count)
        for (row, letter) in one.enumerated() {
            var next = [row + 1]
            for (column, against) in other.enumerated() {
                var least = min(next[column], last[column + 1]) + 1
                least = min(least, last[column] + (letter == against ? 0 : 1))
                if row > 0, column > 0, letter == other[column - 1], one[row - 1] == against {
                    least = min(least, older[column - 1] + 1)
                }
                next.append(least)
            }
            if next.allSatisfy({ $0 > limit }) { return nil }
            (older, last) = (last, next)
        }
        return last[other.count] <= limit ? last[other.count] : nil
    }
}
