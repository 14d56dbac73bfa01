/// The verb of a clause.
struct Action: Hashable, Sendable {
    /// The dictionary form: "send".
    let lemma: String
    /// As it was written: "send over".
    let surface: String
    /// The words that complete the verb: "over", "back", or the "you know" of "let you know".
    let particle: String?
    /// The position of the verb's last word, including its particle.
    let index: Int

    /// "sending over".
    var gerund: String { [VerbForms.gerund(lemma), particle].compactMap(\.self).joined(separator: " ") }

    /// "send over".
    var infinitive: String { [lemma, particle].compactMap(\.self).joined(separator: " ") }
}

/// The object of an action.
struct Thing: Hashable, Sendable {
    /// As it was written, without its article: "quarterly report".
    let text: String
    /// The article to use in the generated `reason`: "the", "a", or nil for a person or a name.
    let article: String?
    /// The preposition between the verb and it: "about".
    let preposition: String?
    /// Whether the object is a pronoun such as "it", which does not say what is meant.
    let isAmbiguous: Bool
    /// The position after the object's last word.
    let end: Int

    /// " the quarterly report", to follow a verb.
    var phrase: String { " " + [article, text].compactMap(\.self).joined(separator: " ") }

    /// The words used to compare two objects. They are in lower case, without a plural s and without stop words.
    var comparedWords: Set<String> {
        guard !isAmbiguous else { return [] }
        var words: Set<String> = []
        for word in text.lowercased().split(whereSeparator: { !$0.isLetter && !$0.isNumber }) where word.count > 2 {
            let isPlural = word.count > 3 && word.hasSuffix("s") && !word.hasSuffix("ss")
            words.insert(String(isPlural ? word.dropLast() : word))
        }
        return words.subtracting(["the", "and", "for", "our", "your"])
    }
}
