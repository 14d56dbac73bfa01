/// Separates a request from a fact stated before it: "*The flight is on 2 May at 10:55*, wake me at 7".
///
/// The fact's day or time is ignored if the request has its own.
struct Background {
    let reader: Reader
    let fragments: [Fragment]
    private let signal: TemporalSignal

    init(reader: Reader, fragments: [Fragment]) {
        (self.reader, self.fragments) = (reader, fragments)
        signal = TemporalSignal(reader: reader, fragments: fragments)
    }

    /// The fragments, with those of the fact turned into fillers where the request overrides them.
    var settled: [Fragment] {
        // The background can itself be a command: "Tell them the water is off on 17 March. Send it on 16 March".
        let first = (0..<reader.count).first { !isRead($0) && !reader.isMark($0) } ?? 0
        let isOrder = reader.isWord(0, Verbs.all) || reader.word(first) == "let"
        guard let request = (1..<max(reader.count, 1)).lazy.compactMap({ start($0, isOrder: isOrder) }).first
        else { return fragments }
        let own = fragments.filter { $0.range.lowerBound >= request && !$0.isWeak }
        let hasDay = own.contains { $0.kind.isNamedDay || $0.kind == .step(.day) }
        let hasTime = hasDay || own.contains { $0.kind.isTime || $0.kind.isDayPart }
        let clock = fragments.lazy.compactMap { $0.range.lowerBound < request ? $0.kind.clock : nil }.first
        let hasTask = reader.hasTaskWords(0..<request, besides: fragments)
        // "*Every hour*, remind me of the match tomorrow"
        if !hasTask, fragments.contains(where: { $0.range.lowerBound < request && $0.kind.repeats }) {
            return fragments
        }
        let isOnce = own.contains { $0.kind.singleDay != nil }
        let hasDate = own.contains { $0.kind.date != nil }
        let event = hasDate ? nil : fragments.first { $0.range.lowerBound < request && $0.kind.date != nil }?.kind.date
        let result = fragments.map { fragment in
            guard fragment.range.lowerBound < request else {
                let kind = completed(fragment.kind, by: event, and: hasDay ? nil : clock)
                return Fragment(kind: kind, range: fragment.range, isWeak: fragment.isWeak)
            }
            // "The *nightly* build failed, run it again at 11"
            let isOther =
                fragment.kind.isDay && !fragment.isWeak
                ? hasDay
                // "*My neighbour drills at night.* Remind me on Thursday at 9"
                : hasTime && (fragment.isWeak || fragment.kind.isTime || hasTask && fragment.kind.isPartOfDay)
                    // "*The shop is closed until Monday*, order bread on Saturday"; not "…, order bread every day"
                    || isOnce && hasTask && !fragment.kind.saysWhen
            return isOther ? Fragment(kind: .filler, range: fragment.range) : fragment
        }
        // The fact's words are left out of the task, unless the request asks for a message or refers back to the fact:
        // "renew *it*".
        let tells = (request..<reader.count).contains { reader.isWord($0, Verbs.reminder) }
        guard hasTime, !tells, !isOrder, clause(0..<request - 1).mood == .statement else { return result }
        // "… comes on Tuesday, unlock the gate at 7:30 *that day*"
        let isSameDay = (request..<reader.count).contains { reader.after($0, "that day|same day") != nil }
        let refersBack = reader.mentions("it them him her that me us", in: request..<reader.count)
        let fact = (0..<request).filter { place in
            !refersBack && !result.contains { $0.range.contains(place) }
        }
        return (result + fact.map { Fragment(kind: .filler, range: $0..<$0 + 1) })
            .sorted { $0.range.lowerBound < $1.range.lowerBound }
            .map { fragment in
                // "The plumber comes on Thursday, clear the cupboard at 8pm" may mean Thursday or an earlier day, so
                // the day becomes weak.
                let isUnsure =
                    fragment.range.lowerBound < request && !hasDay && !isSameDay && fragment.kind.singleDay != nil
                return Fragment(kind: fragment.kind, range: fragment.range, isWeak: fragment.isWeak || isUnsure)
            }
    }

    /// Completes a day or time of the request from the fact's date (`event`) and time (`clock`).
    private func completed(_ kind: Fragment.Kind, by event: CalendarDay?, and clock: WrittenClock?) -> Fragment.Kind {
        switch (kind.singleDay, event) {
        // "The hearing is on Wednesday 18 March, remind me on Tuesday" means the Tuesday before.
        case (.coming(let day)?, let event?) where kind.isDaysOfWeek:
            return .moments([.counted(-1, [day], from: .date(event))])
        // "Perseids on 12 August, wake me on the 13th" means 13 August.
        case (.inMonth(.day(let day))?, let event?) where kind.isNamedDay:
            return .dates([CalendarDay(month: event.month, day: day, year: event.year)], isYearly: false)
        // "the call at 3pm, remind me at 2:45" means 2:45pm.
        default:
            guard let clock, let own = kind.clock, own.isAmbiguous else { return kind }
            // "the train at 7:12, warn me at 6:50"
            if own.hour == 6, (7...11).contains(clock.hour) { return .times([own.am]) }
            return (try? ClockReading.distributed([own, clock])).map { .times([$0[0]]) } ?? kind
        }
    }

    /// Returns the start of the request whose verb is at `verb`, if it follows a background clause: "…, *please tell*
    /// us", "… so *every Tuesday at 9 remind* me". `isOrder` is true if the prompt starts with a command.
    private func start(_ verb: Int, isOrder: Bool) -> Int? {
        guard reader.isWord(verb, Verbs.all) else { return nil }
        let refersBack = reader.isWord(verb + 1, "it them him her this that")
        if isOrder {
            // "Text Chloe *that she has a lesson at 10*, send it at 7"
            let isMarked =
                reader.isMark(verb - 1, ".")
                || reader.isMark(verb - 1)
                    && (reader.isWord(0, "tell announce") || clause(1..<verb - 1).hasFiniteVerb)
            let tellsMe =
                reader.isMark(verb - 1, ",") && reader.isWord(verb, "tell remind") && reader.word(verb + 1) == "me"
            return isMarked && refersBack || tellsMe ? verb : nil
        }
        let asks =
            reader.isWord(verb, "remind wake nudge ping notify tell warn")
            || reader.isWord(verb, Verbs.reminder) && reader.isWord(verb + 1, "me us them everyone everybody all")
        var start = verb
        while start > 0,
            isRead(start - 1) || reader.isWord(start - 1, "please can could would you just also then and kindly")
        {
            start -= 1
        }
        if reader.isMark(start - 1) || reader.word(start - 1) == "so" {
            let isPlain = reader.isWord(verb, Verbs.pure) || reader.isWord(verb, Verbs.job)
            if asks || isPlain && !reader.isMark(start - 1, ",") { return start }
            return isFact(0..<start - 1, refersBack) && clause(verb..<reader.count).mood == .request ? start : nil
        }
        // "vet appointment for Max Thursday 4.20pm remind me at 3.45"
        return reader.hasTaskWords(0..<verb, besides: fragments.filter { !$0.isWeak }) && reader.word(verb) == "remind"
            && reader.isWord(verb + 1, "me us") && isRead(verb - 1)
            ? verb : nil
    }

    /// Whether the range is a statement ("*The survey closes on Friday*, send a nudge") or a noun phrase that the
    /// request refers to ("*gift for the wedding on 6 June*, buy *it* on 30 May").
    private func isFact(_ range: Range<Int>, _ refersBack: Bool) -> Bool {
        let mood = clause(range).mood
        return mood == .statement || refersBack && mood == .fragment && reader.hasTaskWords(range, besides: fragments)
    }

    /// The length is capped because a prompt with many commands is parsed again from each of them.
    private func clause(_ range: Range<Int>) -> Sentence {
        Sentence(reader: reader, signal: signal, range: range.clamped(to: range.lowerBound..<range.lowerBound + 40))
    }

    private func isRead(_ index: Int) -> Bool { fragments.contains { !$0.isWeak && $0.range.contains(index) } }
}
