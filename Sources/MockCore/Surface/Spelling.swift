import WireJSON

/// Finds what was probably meant by a word that nobody knows.
public enum Spelling {
    /// The known word nearest to `word`, unless all are too far away to have been meant.
    public static func nearest(to word: String, among known: some Sequence<String>) -> String? {
        word.utf8.count > 1000 ? nil : EditDistance.nearest(to: word, among: known)
    }

    /// How many letters have to be put in, left out, changed or swapped with their neighbour; case does not count.
    public static func distance(_ one: String, _ other: String) -> Int {
        EditDistance.between(one, other)
    }
}
