import WireJSON

/// Suggests a correction for a misspelt word.
public enum Spelling {
    /// The known word nearest to `word`, unless all are too far away to have been meant.
    public static func nearest(to word: String, among known: some Sequence<String>) -> String? {
        word.utf8.count > 1000 ? nil : EditDistance.nearest(to: word, among: known)
    }

    /// The number of insertions, deletions, substitutions and transpositions between two words, ignoring case.
    public static func distance(_ one: String, _ other: String) -> Int {
        EditDistance.between(one, other)
    }
}
