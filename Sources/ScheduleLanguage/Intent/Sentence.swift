/// One sentence of a prompt, with the starts of its clauses and its mood.
struct Sentence {
    /// What a sentence does.
    enum Mood {
        /// "What time is it?"
        case question
        /// "Can you explain …", "tell me about …"
        case informationRequest
        /// "Send …", "please …", "can you …", "let's …"
        case request
        /// A subject with its verb ("The meeting is …"), or a yes/no question.
        case statement
        /// A phrase without a main verb: "every Monday", "lunch with Bob".
        case fragment
    }

    let reader: Reader
    let signal: TemporalSignal
    let range: Range<Int>
    /// The position of the first word after any polite words, name and leading time phrase: "Hey Bob, tomorrow at 9
    /// *send* …".
    private(set) var opening: Int
    /// The other positions where a clause begins.
    private(set) var clauses: [Int] = []

    init(reader: Reader, signal: TemporalSignal, range: Range<Int>) {
        self.reader = reader
        self.signal = signal
        self.range = range
        opening = range.lowerBound
        while opening < range.upperBound, let next = skipped(opening) { opening = min(next, range.upperBound) }
        clauses = (opening..<range.upperBound).dropFirst().filter { index in
            reader.isMark(index - 1, ",:-()")
                || reader.isWord(index - 1, "and but so then please or") && !signal.covers(index - 1)
        }
    }

    /// The sentences, cut at full stops, question marks, exclamation marks and semicolons.
    static func all(in reader: Reader, signal: TemporalSignal) -> [Sentence] {
        (0..<reader.count).split { reader.isMark($0, ".?!;") && !signal.covers($0) }.map {
            Sentence(reader: reader, signal: signal, range: $0.lowerBound..<min($0.upperBound + 1, reader.count))
        }
    }

    var mood: Mood {
        if opening >= range.upperBound { return asksPlainly ? .request : .fragment }
        if isQuestion { return .question }
        if isRecurringTask { return .request }
        if asksForInformation { return .informationRequest }
        if isRequest(opening) || startsWithReminder || clauses.contains(where: isRequest) || hasOrderToAssistant
            || asksPlainly
        {
            return .request
        }
        return isYesNoQuestion || isStatement ? .statement : .fragment
    }

    /// A sentence with no subject and a phrase that `TaskPhrases` hid is a command, even if its verb is unknown:
    /// "*revoke* tokens unused for 90 days daily".
    var isRecurringTask: Bool { hasTaskPhrase && opensWithoutSubject }
    var hasTaskPhrase: Bool { range.contains { reader.tokens[$0].text.isEmpty } }

    var opensWithoutSubject: Bool {
        range.contains(opening) && WordRole.of(opening, in: reader) == .task && !isStatement && !isYesNoQuestion
    }

    /// "Please" makes a request, unless it introduces a statement: "Please note that …".
    private var asksPlainly: Bool {
        range.contains { index in
            reader.word(index) == "please" && reader.word(index - 1) != "yes"
                && !reader.isWord(index + 1, "note notice see remember advised")
                && reader.after(index + 1, "be advised") == nil && reader.after(index + 1, "be aware") == nil
        }
    }

    var endsWithQuestionMark: Bool { reader.isMark(range.upperBound - 1, "?") }

    /// Determiners and object pronouns. They suggest that the word before them is a verb.
    static let determiners = WordSet(
        "the a an my our your his her its their this that these those me us him them it all some any each everyone everybody someone"
    )

    static let pronouns = WordSet(
        """
        i we he she they it you there i'm i've i'll i'd it's we're we'll we've that's there's he's she's they're you're im ive everyone everybody \
        nobody someone she'll he'll they'll it'll you'll we'd they've you've who's that'll somebody anyone they'd he'd she'd id youre theyre weve
        """)
}
