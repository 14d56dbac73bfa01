/// Detects requests: commands, polite forms and wishes such as "I need a reminder".
extension Sentence {
    func isRequest(_ index: Int) -> Bool {
        guard range.contains(index) else { return false }
        if let next = proposalEnd(index) {
            return isVerbForm(next) || reader.word(next).hasSuffix("ed") || reader.word(next) == "met"
        }
        // "Let Bob know on Friday"
        if reader.word(index) == "let", reader.mentions("know", in: index + 2..<index + 5) { return true }
        // "the nurse said to lie down at 1pm each day", "I want you send me the list"
        let told = (index..<index + 5).lazy.compactMap { Self.told.end(in: reader, at: $0) }.first
        if let told, isOrder(told), reader.word(told) != "back" { return true }
        // "can you believe that"
        if let next = politeEnd(index), !reader.isWord(next, "believe imagine guess see hear afford trust") {
            return true
        }
        return wantsSomething(index) || isOrder(index)
    }

    // MARK: Polite forms

    /// Returns the position after "can you", "I want you to", "would you mind" and their like.
    func politeEnd(_ index: Int) -> Int? {
        // These phrases are not in `asking`, because they must stay in the job's subject.
        let kept: StaticString = "make sure that|make sure|let me know|could we have"
        guard var next = Self.asking.end(in: reader, at: index) ?? reader.after(index, kept) else { return nil }
        while reader.isWord(next, "please kindly possibly maybe just also perhaps") {
            next += 1
        }
        return next
    }

    /// Polite phrases that precede the verb of a request.
    static let asking = PhraseTable(
        """
        can/could/would/will/can't/won't/couldn't you|can/could u/we/someone/somebody|shall/may we|would/do you mind
        mind|i/we need/want you/someone to|i/we need/want you guys to|i'd/we'd like/love you to|i would like you to
        need/want you to|let's/lets|let us|is it possible to|would it be possible to|is it possible for you to
        is possible to|it is possible to|would be possible to|is there a way to
        it would be great/nice/helpful if you could|it'd be great if you could|if you could/would
        can/could/may i/we get|can/could/may i have|can we have|can i please get|can i set/schedule/book|don't/dont/never forget|do not forget/miss
        don't forget/fail/hesitate to|do not forget to|don't/dont let me/us|do not let me|don't miss|be/make sure to
        make sure you|remember/try to|go ahead and|you should/must|you need/have to|feel free to|see to it that
        would you be able to|are you able to|would you be so kind as to|any chance you could/can
        i was wondering if you could/can|i wonder if you could|i was hoping you could|i'd appreciate it if you could
        i'd be grateful if you could|do me a favor and|help me remember/schedule/set/plan|help me to remember
        can you help me|let me remember|i want/need that you|i'd like that you
        """)

    // MARK: Wishes

    /// "I need a reminder", "we'd like the report", "I want to be reminded", "need an alarm".
    private func wantsSomething(_ index: Int) -> Bool {
        guard let next = Self.wishes.end(in: reader, at: index) else { return false }
        if reader.word(next) == "to" { return Self.wishedActions.end(in: reader, at: next) != nil }
        // A wish is a request if it has a verb and a time, or if it recurs: "I need the probe to run at 7", "I want
        // bills paid monthly".
        let times = (next..<range.upperBound).filter(signal.covers)
        let hasVerb = times.contains {
            Verbs.isPast(reader.word($0 - 1)) || reader.mentions("to down", in: $0 - 4..<$0)
        }
        if hasVerb, reader.isWord(next, "the my our") { return true }
        if times.contains(where: { reader.isWord($0, "every each") || reader.frequency($0) != nil }) { return true }
        // The task must be near: "a daily summary of sales".
        return (next..<min(next + 6, range.upperBound)).contains { reader.isWord($0, Self.wanted) }
    }

    /// Phrases that introduce a reported command ("told me to"), or one that lacks its "to" ("want you").
    private static let told = PhraseTable(
        "said to|says to|told me to|told us to|asked me to|asked us to|wants me to|wants us to|want you|need you")

    /// What people say they need, want or would like when they mean a request.
    static let wanted = WordSet(
        """
        reminder reminders alarm alarms alert alerts notification notifications report reports summary summaries digest digests email emails text \
        message messages job jobs task tasks backup backups update updates meeting meetings call calls schedule sync event ping nudge export newsletter \
        invoice invoices appointment booking standup recap cron snapshot statement list timer reservation report's slot sent emailed delivered \
        reminded notified reminding
        """)

    private static let wishes = PhraseTable(
        """
        i/we need/want/require/request/wish/wanna|i'd/we'd like/love/appreciate/want|i/we would like/love/appreciate
        would like/love|id like|need/want/requesting/trying/looking|looking for|i'm looking for|i am looking for
        i'm requesting/trying/looking|i am trying/looking|i also/just/really need/want|i'll/we'll need|i could use
        i'd really like
        """)

    private static let wishedActions = PhraseTable(
        """
        to be reminded/notified/alerted/pinged/woken/emailed/told
        to get/receive/schedule/set/book/create/add/plan/send/run/post
        to arrange/reschedule/move/reserve/organize/organise/automate/request|to set up|to have you/the
        to have a reminder|to make an appointment|to make a reservation
        """)

    // MARK: Commands

    /// An imperative: a verb without a subject.
    private func isOrder(_ index: Int) -> Bool {
        guard !signal.covers(index), !isBareAuxiliary(index) else { return false }
        let next = index + 1
        guard reader.isWord(index, Verbs.all) else { return index == opening && isUnknownVerb }
        if reader.isWord(index, "talk speak chat"), reader.isWord(next, "to with"), reader.word(next + 1) == "you" {
            return false
        }
        // "Translate this" and "write a poem" ask for an immediate reply. Such verbs ask for a schedule only with a
        // time, even a vague one: "do the backup periodically".
        if reader.isWord(index, Self.answering),
            !range.contains(where: { signal.covers($0) || reader.vague($0) != nil })
        {
            return false
        }
        let isProse = reader.mentions("poem story essay song code function haiku joke script", in: next..<next + 3)
        if reader.word(index) == "write", isProse, !signal.isFound { return false }
        // "Schedule meeting tomorrow", "plan day" and "run job" are commands. "Book club", "call center" and "test
        // drive" are compound nouns.
        if reader.isWord(next, Self.compoundHeads), !reader.isWord(index, Verbs.pure) || reader.word(index) == "book" {
            return !reader.isWord(index, "book call report test play release") && reader.word(next) != "of"
                && !isVerbForm(next + 1) && reader.after(index, "run club") == nil
        }
        if reader.isWord(index, Verbs.alsoNouns) { return takesObject(next) }
        return !isVerbForm(next) || reader.isWord(index, "remind go send get put take bring give")
    }

    /// An unknown first word counts as a verb if an article follows it and the sentence has no other verb: "*anonymise*
    /// the records every night".
    private var isUnknownVerb: Bool {
        signal.isFound && reader.isWord(opening + 1, "the my our all") && !signal.covers(opening + 1)
            && opensWithoutSubject
            && !["s", "ing", "ed"].contains(where: reader.word(opening).hasSuffix)
            && !reader.isWord(opening, Verbs.finite)
    }

    /// Verbs that usually ask for an immediate reply rather than a schedule.
    private static let answering = WordSet(
        """
        translate summarize summarise define sing draw solve compute convert spell recommend suggest compare imagine guess say believe \
        think calculate find search look wait thank congratulate wish greet be relax smile use do have see count
        """)

    /// The second word of compounds that begin like a command: "book club", "call center".
    private static let compoundHeads = WordSet(
        "club fair signing center centre card date group drive number job meeting session party day days night class practice window schedule of plan team room time"
    )

    /// Whether "have", "do" or "be" lacks the object that would make it a command. "Have Anna call me" and "do the
    /// dishes" are commands, but "have a nice day" is not.
    private func isBareAuxiliary(_ index: Int) -> Bool {
        let next = index + 1
        switch reader.word(index) {
        case "have":
            let isSomebody =
                range.contains(next) && reader.tokens[next].isCapitalised
                || range.contains(next + 1) && reader.isWord(next + 1, Verbs.all)
            // "have a summary emailed to me"
            let isOrdered = reader.mentions("sent emailed mailed posted delivered", in: next..<range.upperBound)
            return !isOrdered && reader.isWord(next, "a an")
                || !isSomebody && !reader.isWord(next, Self.determiners)
        case "do", "be": return !reader.isWord(next, Self.determiners)
        default: return false
        }
    }

    /// Whether an object starts at `index`, after a word that can be a verb or a noun. An object makes that word a
    /// command, while a preposition or a verb makes it a noun.
    private func takesObject(_ index: Int) -> Bool {
        if reader.isWord(index, Self.determiners) { return true }
        if reader.isWord(index, "to off up down out back over") { return !isVerbForm(index + 1) }
        let isTime = signal.covers(index)
        switch reader.kind(index) {
        case nil, .mark: return false
        case .word: break
        case .number, .decimal: return !isTime && !reader.endsPhrase(index + 1)
        default: return !isTime
        }
        // "Review weekly numbers", "check tomorrow's list": the time belongs to the object.
        let isAttribute =
            (Lexicon.frequency(reader.word(index)) != nil || reader.word(index).hasSuffix("'s"))
            && reader.isWord(index + 1) && !signal.covers(index + 1) && !reader.endsPhrase(index + 1)
        if isTime && !isAttribute || reader.isWord(index, Self.nounFollowers) { return false }
        // The search for a finite verb stops at a time ("call grandpa on Sundays, he loves that") or at a pronoun that
        // starts another clause ("reassign tickets nobody answered").
        let clause = (index..<min(index + 8, range.upperBound)).prefix {
            $0 == index || !signal.covers($0) && !reader.isWord($0, Self.pronouns)
        }
        return !clause.contains(where: isFinite)
    }

    private static let nounFollowers: StaticString =
        "at on in for with from of by about and or is was every each as than after before until between"

    // MARK: Commands later in a sentence

    /// Whether a command comes later in the sentence: "Alexa remind me", "when I get home remind me", "Monday remind
    /// us".
    var hasOrderToAssistant: Bool {
        (opening..<range.upperBound).contains { index in
            guard reader.isWord(index, "remind notify ping email text wake alert message send call nudge tell"),
                reader.isWord(index + 1, "me us")
            else { return false }
            // "the party is at 6pm can you remind me"
            if reader.word(index - 1) == "you" { return reader.isWord(index - 2, "can could will would") }
            return signal.covers(index - 1)
                || index == opening + 1 && !reader.isWord(opening, Self.pronouns) && !isFinite(index)
                || reader.isWord(opening, Self.subordinators)
                    && !reader.isWord(index - 1, "to will would should can could they we i and don't didn't")
        }
    }

    static let subordinators = WordSet(
        "when whenever if once after before as unless until while upon because since although though")

    /// Whether a leading "reminder" asks for one: "Reminder to call Bob at 5", "daily reminder at 8". "Reminder that we
    /// are closed" is a statement.
    var startsWithReminder: Bool {
        let index =
            (opening..<opening + 3).first {
                !reader.isWord($0, "a an quick friendly gentle new recurring") && !signal.covers($0)
            } ?? opening + 3
        guard range.contains(index), reader.isWord(index, "reminder reminders") else { return false }
        if reader.isMark(index + 1, ":") { return true }
        if reader.word(index + 1) == "that" || isFinite(index + 1) { return false }
        return !(index..<range.upperBound).contains { isFinite($0) && !signal.covers($0) }
            || reader.word(index + 1) == "to"
    }
}
