/// The positions of the words that introduce a prompt's subject. They are found once, rather than for every fragment.
struct Openers {
    /// The first word that opens a clause: "that", "about", "because".
    let complement: Int?
    /// Each "to" after a word of reminding: "remind me to", "remember to".
    let aims: [Int]
    private let reader: Reader
    private let reminder: Int?

    init(_ reader: Reader) {
        self.reader = reader
        complement = (0..<reader.count).first { place in
            reader.beginsComment(place)
                || place > 0 && reader.isWord(place, "that that's about regarding because since re if")
                    && (reader.word(place) != "that"
                        || reader.partOfDay(place + 1) == nil && !reader.isWord(place - 1, "make scratch"))
        }
        reminder = (0..<reader.count).first { Verbs.reminder.contains(reader.word($0)) }
        aims = reminder.map { start in (start..<reader.count).filter { reader.isWord($0, "to") } } ?? []
    }

    /// Returns the start of the clause that asks for a reminder: "Her flight lands at 23:55, *remind me to* leave at
    /// 22:50".
    func request(behind fragments: [Fragment]) -> Int {
        guard let reminder, reminder > 1,
            let joint = (1..<reminder).last(where: {
                reader.isMark($0, ",") || reader.isMark($0, ".") || reader.word($0) == "so"
            }),
            reader.hasTaskWords(0..<joint, besides: fragments)
        else { return 0 }
        return joint
    }
}

extension Reader {
    /// Whether the range has a word that is neither in a fragment nor a polite word such as "please".
    func hasTaskWords(_ range: Range<Int>, besides fragments: [Fragment]) -> Bool {
        range.contains { place in
            isWord(place) && !isWord(place, Self.courtesies)
                && !fragments.contains { $0.range.contains(place) }
        }
    }

    /// Whether a word of the task comes before `end`. Words that only ask for a schedule ("remind me", "set an alarm")
    /// do not count.
    func hasTask(before end: Int, besides fragments: [Fragment] = []) -> Bool {
        (0..<end).contains { place in
            guard WordRole.of(place, in: self) == .task, !isWord(place, Self.courtesies) else { return false }
            if isWord(place, "add alarm alert create notify nudge remind reminder run schedule send set") {
                return false
            }
            return !fragments.contains { $0.range.contains(place) }
        }
    }

    private static let courtesies = Sentence.courtesies.union(
        WordSet("can could would will you me to a i want need don't forget"))

    /// Whether a statement with its own subject and verb starts here, after punctuation: "…, *it expires on 4 May*",
    /// "…, *the play starts* on Friday".
    func beginsComment(_ place: Int) -> Bool {
        guard place > 1, isMark(place - 1), isWord(place) else { return false }
        if isWord(place, "it's he's she's they're we're") { return true }
        let isPronoun = isWord(place, "it he she they we")
        guard isPronoun || isWord(place, "the my our his her their") || !endsPhrase(place) && opensName(place) else {
            return false
        }
        let verb = (place + 1...place + 4).first {
            !isWord($0) || isWord($0, "and or to that which who if when") || isVerb($0, behindPronoun: isPronoun)
        }
        return verb.map { isVerb($0, behindPronoun: isPronoun) } ?? false
    }

    private func opensName(_ place: Int) -> Bool {
        (!isWord(place, Verbs.all) || isVerb(place + 1, behindPronoun: false)) && !isWord(place, Verbs.finite)
            && !isWord(place, Sentence.courtesies)
            && !isWord(place, Sentence.pronouns) && !isWord(place, Sentence.subordinators)
    }

    /// Whether the word is a finite verb, such as "arrives" or "is". "Needs" and "starts" count only where they are not
    /// plural nouns, and "come" only after a plural or a pronoun.
    private func isVerb(_ index: Int, behindPronoun isPronoun: Bool) -> Bool {
        if isWord(index, Verbs.finite) || word(index) == "will" { return true }
        if isWord(index, Verbs.plain) { return isPronoun || word(index - 1).hasSuffix("s") }
        if isPronoun, isWord(index, Verbs.all) || isWord(index, Verbs.finiteOrPlural) { return true }
        if isWord(index, Verbs.finiteOrPlural), index + 1 < count, endsPhrase(index + 1) { return true }
        return (isWord(index, Verbs.finiteOrPlural) || Verbs.isThirdPerson(word(index)))
            && (isPronoun || isWord(index + 1, Sentence.determiners))
    }
}
