/// The orders in which databases sort text. The document does not choose one.
enum Collation: CaseIterable {
    case bytes
    case caseInsensitive
    /// Blanks and punctuation come before digits, and those before letters, as in ICU and MySQL.
    case unicode
    /// Only digits and letters count, as in older locales of the C library.
    case alphanumeric

    /// The order of these characters in the Unicode Collation Algorithm.
    private static let punctuation = Array(##" _-,;:!?.'"()[]{}@*/\&#%`^+<=>|~$"##.utf8)

    func allows(_ first: String, before second: String) -> Bool {
        let (left, right) = (weights(of: first), weights(of: second))
        guard let (one, other) = zip(left, right).first(where: { $0 != $1 }) else { return left.count <= right.count }
        // Where a letter outside ASCII belongs depends on the language.
        return one < other || self != .bytes && one > 127
    }

    private func weights(of text: String) -> [Int] {
        (self == .bytes ? text : text.lowercased()).utf8.compactMap { byte in
            switch (self, Self.punctuation.firstIndex(of: byte)) {
            case (.unicode, let rank?): rank
            case (.alphanumeric, _?): nil
            default: Int(byte)
            }
        }
    }
}
