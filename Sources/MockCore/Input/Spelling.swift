import WireJSON

/// Suggests a correction for a misspelt word.
package enum Spelling {
    /// The known word nearest to `word`, unless all are too far away to have been meant.
    package static func nearest(to word: String, among known: some Sequence<String>) -> String? {
        word.utf8.count > 1000 ? nil : EditDistance.nearest(to: word, among: known)
    }

    /// The number of insertions, deletions, substitutions and transpositions between two words, ignoring case.
    package static func distance(_ one: String, _ other: String) -> Int {
        EditDistance.between(one, other)
    }
}
