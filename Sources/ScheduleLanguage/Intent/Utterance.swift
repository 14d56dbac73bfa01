/// What sort of sentence a prompt is: what it asks for, and of whom.
struct Utterance {
    enum Verb {
        /// The prompt has no verb. It is a bare schedule, perhaps with a noun for the task.
        case none
        case job, reminder, other
    }

    let reader: Reader
    /// Which tokens belong to the schedule.
    private(set) var taken: [Bool]
    /// The position of the verb.
    private(set) var verbIndex: Int?

    init(reader: Reader, fragments: [Fragment]) {
        self.reader = reader
        let said = fragments.filter { !$0.isWeak && !$0.kind.isRefusal }
        taken = (0..<reader.count).map { index in said.contains { $0.range.contains(index) } }
        // "Concert on Saturday at 8pm, remind me on Friday", "daily reminder at 8"
        let asked = (0..<reader.count).first {
            reader.isWord($0, "remind wake nudge ping") && reader.isWord($0 + 1, "me us")
                || reader.word($0) == "reminder" && $0 < 3
                // "My rent is late, so email me"
                || reader.isWord($0 - 1, "so you") && reader.isWord($0 + 1, "me us him her them")
                    && reader.isWord($0, Verbs.all)
        }
        verbIndex = asked ?? openingVerb
    }

    var verb: Verb {
        guard let index = verbIndex else { return .none }
        // "Deploy at 5pm" is one deployment, "run the backup at 3am" one a day.
        if reader.isWord(index, "deploy rerun launch release migrate")
            || says("it again")
        {
            return .other
        }
        if reader.isWord(index, Verbs.job) || reader.after(index, "back up") != nil { return .job }
        if reader.isWord(index, Verbs.reminder) || wantsReminder(index) { return .reminder }
        return reader.isWord(index, Verbs.all) ? .other : .none
    }

    /// "set a reminder", "add an alarm", "don't let me forget", "let me know".
    private func wantsReminder(_ index: Int) -> Bool {
        reader.word(index) == "let" && reader.word(index + 2) == "know"
            || reader.isWord(
                index, "set add create make schedule give get put send need have want let forget remember reminder")
                && reader.mentions(
                    "reminder reminders alarm alert forget reminded miss remember", in: index..<index + 5)
    }

    /// Whether the verb books a time slot: "book the room", "schedule a meeting".
    var isBooking: Bool { verbIndex.map { reader.isWord($0, "book block reserve schedule plan meet have") } ?? false }

    /// Whether one of the phrases, which are separated by "|", occurs anywhere.
    func says(_ phrases: StaticString) -> Bool { (0..<reader.count).contains { reader.after($0, phrases) != nil } }

    /// Whether a start has a clearer word than "from".
    var saysStart: Bool { reader.mentions("starting starts start beginning begins begin commencing effective") }

    /// Whether the task rules an evening hour out.
    var mentionsMorning: Bool { says("breakfast|morning|get up|get me up") }

    /// Whether the task makes a morning hour doubtful.
    var mentionsEvening: Bool { reader.mentions("dinner supper bed bedtime evening") }

    /// Whether the task rules a morning hour out, unlike "make the bed".
    var isOfEvening: Bool { says("dinner|supper|bedtime|evening|to bed|for bed|before bed") && !mentionsMorning }

    /// Whether the time is that of the meal, unlike in "defrost the dinner at 8" and "book dinner at 9".
    var isAtEveningMeal: Bool {
        reader.tokens.indices.contains { index in
            reader.isWord(index, "dinner supper") && (index == 0 || reader.isWord(index - 1, "about of have"))
                && !mentionsMorning
                && (reader.isWord(index + 1, "at on with tomorrow today this next") || reader.weekday(index + 1) != nil)
        }
    }

    /// Whether the task is a daytime activity or message for people, unlike "clear /tmp on srv3".
    var isOfPeople: Bool {
        let isTechnical = reader.tokens.contains { token in
            token.kind == .link
                || token.kind == .opaque && token.text.contains { "/_".contains($0) || $0.isNumber }
                    && !token.text.contains { "£$€%".contains($0) }
        }
        return (verb == .reminder || verb == .other) && !reader.isAlarm && !isTechnical
    }

    /// Whether words are left that belong to no schedule.
    var hasObject: Bool { !significant.isEmpty }

    /// Whether the task is specific enough to be a one-off errand, like "bloods for bed 4 at 1400". "tom at 4pm" and
    /// "swimming sat 10-11" are not, because "tom" and "sat" may be days.
    var isErrand: Bool {
        (significant.count > 1 || significant.contains { reader.isWord($0, Self.events) })
            && !significant.contains { Lexicon.weekday(reader.word($0)) != nil }
    }

    /// The positions of the words outside the schedule, other than function words.
    private var significant: [Int] {
        (0..<reader.count).filter { !taken[$0] && !reader.isMark($0) && !reader.isWord($0, Self.glue) }
    }

    private static let events: StaticString = "meeting appointment standup interview alarm breakfast lunch"
    private static let glue = WordSet(
        """
        and then or the a an at on in of by please also n plus to for it again just only thanks from with ok so is s \
        once exactly time times
        """)

    // MARK: The verb of the request

    /// The position of the request's verb ("remind", "run"), after any greeting, the schedule, and phrases such as "can
    /// you", "I need you to" and "don't forget to".
    private var openingVerb: Int? {
        var index = 0
        while index < reader.count {
            // "Hey Bob, …": the name goes with the greeting.
            let isName =
                reader.isWord(index - 1, "hey hi hello dear") && reader.isMark(index + 1, ",")
                && !reader.isWord(index, Verbs.all)
            if taken[index] || reader.isMark(index) || isName {
                index += 1
            } else if let next = Sentence.asking.end(in: reader, at: index) ?? Self.openers.end(in: reader, at: index) {
                index = next
            } else {
                return reader.isWord(index) ? index : nil
            }
        }
        return nil
    }

    /// Phrases to skip before the verb. "First", "great" and "right" are left out, because they may start the task:
    /// "first aid course".
    private static let openers = PhraseTable(
        """
        dont forget to|never forget to|make sure that you|i need|i want|i'd like|i would like|we need|we want|we'd like|we would like
        i wanna|i'd love|why don't you|i wish you to|to|a|an|you to|if possible|help me|want to
        please|hey|hi|hello|ok|okay|so|well|and|also|kindly|just|dear|yo|alright|then|thanks|the|but|now
        """)
}
