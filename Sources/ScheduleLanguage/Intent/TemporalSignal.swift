/// Which words of a prompt say when, how long or how often: those that the grammar reads, and lengths of time.
///
/// Documented: schedule-language 2: a time or a duration, "every" or "each" with a day or unit, adverbs of frequency. What
/// only sounds like it ("second floor", "May the force", "last minute") does not count.
struct TemporalSignal {
    /// For each token whether it belongs to a time phrase, its preposition included.
    private var covered: [Bool]
    var isFound: Bool { covered.contains(true) }

    init(reader: Reader, fragments: [Fragment]) {
        covered = Array(repeating: false, count: reader.count)
        for fragment in fragments where Self.saysWhen(fragment, reader) {
            // The first word is not part of the time if it is a negation ("not on Monday") or a verb ("the movie starts
            // at 8").
            let isException = fragment.kind.isException && fragment.range.lowerBound == 0
            let isBare = isException || reader.isWord(fragment.range.lowerBound, "starts begins ends stops")
            cover(isBare ? fragment.range.dropFirst() : fragment.range, reader)
        }
        for index in 0..<reader.count where !covered[index] {
            if let next = reader.lengthOfTime(index) ?? reader.ownTime(index) { cover(index..<next, reader) }
        }
        // A connecting word between two time phrases is part of them: "Monday and Friday", "9 to 5".
        for index in covered.indices.dropFirst().dropLast()
        where !covered[index] && covered[index - 1] && covered[index + 1] {
            covered[index] =
                reader.isWord(index, "and or to through until of but also") || reader.isMark(index, ",-/")
        }
    }

    func covers(_ index: Int) -> Bool { covered.indices.contains(index) && covered[index] }

    private static func saysWhen(_ fragment: Fragment, _ reader: Reader) -> Bool {
        // "5 times" limits the number of runs but gives no time.
        if case .runs = fragment.kind { return false }
        // "soon" and "when it is done" name no time; "after lunch" does.
        guard case .refusal(let refusal) = fragment.kind, refusal == .vague || refusal == .eventRelative else {
            return true
        }
        return reader.isWord(
            fragment.range.upperBound - 1, "lunch lunchtime work school dinner breakfast asap immediately")
    }

    /// Covers a time phrase with the preposition before it.
    private mutating func cover(_ range: Range<Int>, _ reader: Reader) {
        let before = reader.word(range.lowerBound - 1) == "the" ? range.lowerBound - 2 : range.lowerBound - 1
        let start = reader.isWord(before, Self.prepositions) ? before : range.lowerBound
        for place in start..<range.upperBound { covered[place] = true }
    }

    private static let prepositions = WordSet(
        """
        on at in by from until since before after for within during around starting beginning between through throughout once \
        twice only just early late of every each over
        """)
}

extension Reader {
    /// Returns the position after a length of time: "30 minutes", "half an hour", "a week"; not "a second chance".
    func lengthOfTime(_ index: Int) -> Int? {
        guard let found = amount(index) else {
            return number(index) == nil
                ? nil : after(index + 1, "business days|working days|work days|workdays|weekdays")
        }
        let isWordToo = isWord(index, "a an") && isWord(index + 1, "second sec minute min quarter")
        return isWordToo && found.next == index + 2 ? nil : found.next
    }

    /// "Friday's standup", "this week's digest", "send it now"
    func ownTime(_ index: Int) -> Int? {
        if word(index) == "now" { return index > 0 && endsPhrase(index + 1) ? index + 1 : nil }
        guard word(index).hasSuffix("'s") else { return nil }
        let owner = String(word(index).dropLast(2))
        let isTime =
            Lexicon.weekday(owner) != nil || Lexicon.units[owner] != nil || Lexicon.dayParts[owner] != nil
            || ["today", "tomorrow", "tonight", "yesterday"].contains(owner)
        return isTime ? index + 1 : nil
    }
}
