/// Finds time words that no grammar rule has read. Ignoring them would produce a wrong schedule.
///
/// A prompt has a task and a schedule. An unread time word belongs to the task if it is next to one of the task's
/// words: "room 12", "pizza night", "the last March invoices". Otherwise it is taken to modify the schedule, and the
/// prompt needs clarification. That happens at the edge of the schedule ("every Friday *in week 12*") and where there
/// is no task ("*2nd to* the last Friday").
struct UnreadTimeWords {
    let reader: Reader
    private let roles: [WordRole?]
    /// The position of the schedule's last time of day, or 0 if it has none.
    private let lastTime: Int

    /// `fragments` must include the weak ones. Tokens of the other fragments get a nil role.
    init(reader: Reader, fragments: [Fragment]) {
        self.reader = reader
        var roles: [WordRole?] = (0..<reader.count).map { WordRole.of($0, in: reader) }
        for fragment in fragments {
            // A weak condition starts a clause of the second action: "and alert me *if* it's not 200".
            let role: WordRole? = !fragment.isWeak ? nil : fragment.kind.isRefusal ? .opener : .task
            // "roses on 7 February *for* Valentine's Day"
            let isJoined = role == .task && reader.isWord(fragment.range.lowerBound, "for of by on")
            for place in fragment.range.dropFirst(isJoined ? 1 : 0) { roles[place] = role }
        }
        self.roles = roles
        lastTime = fragments.last { $0.kind.isTime && !$0.isWeak }?.range.lowerBound ?? 0
    }

    /// Returns a request for clarification that quotes the first unread time words, or nil if there are none.
    func refusal() -> Refusal? {
        for gap in roles.indices.split(whereSeparator: { roles[$0] == nil }) where !reader.isCorrection(gap) {
            if let place = unread(gap) { return .unread(reader, place..<min(place + 3, gap.upperBound)) }
        }
        return nil
    }

    /// Whether the task has a day in its name: "the *Friday* digest", "the *fifth*-business-day close".
    var namesDay: Bool {
        roles.indices.contains { index in
            (isTaskWord(index) || roles[index] == .name)
                && (reader.weekday(index) != nil || (reader.ordinal(index) ?? 1) > 1)
        }
    }

    /// Returns the first word that may affect the schedule, in a run of tokens that no rule has read.
    private func unread(_ gap: Range<Int>) -> Int? {
        // "every day at noon: no more than 3 coffees"
        guard !reader.isMark(gap.lowerBound, ":") || gap.lowerBound == 0 else { return nil }
        if let place = gap.first(where: { changesSchedule($0) }) ?? relation(before: gap) ?? unexpectedWord(after: gap)
        {
            return place
        }
        // Not "remind me tomorrow of the call", where the task follows the day.
        if gap.lowerBound > 0, gap.count > 1, reader.word(gap.lowerBound) == "of", !reader.mentions("remind reminder") {
            return gap.lowerBound
        }
        // Each part between commas is checked separately. Everything after "that" or "about" belongs to the task.
        var start = gap.lowerBound
        for end in gap.lowerBound...gap.upperBound where end == gap.upperBound || reader.isMark(end, ",;") {
            if let place = untouched(start..<end, isFirst: start <= gap.lowerBound + 1) { return place }
            if (start..<end).contains(where: { roles[$0] == .opener }) { return nil }
            start = end + 1
        }
        return nil
    }

    /// Returns the first time word that is not attached to a word of the task.
    private func untouched(_ part: Range<Int>, isFirst: Bool) -> Int? {
        guard let first = part.first(where: { isTaskWord($0) }), let last = part.last(where: { isTaskWord($0) }) else {
            // "guitar practice, 20 minutes, every day"
            if part.count == 2, !isFirst || reader.isMark(part.lowerBound - 1, ","), roles[part.lowerBound] == .number,
                reader.unit(part.lowerBound + 1) != nil
            {
                return nil
            }
            // "chapters 4, 5 and 6"
            return part.first { isTime($0) && (isFirst || roles[$0] != .number) }
        }
        var before = first
        // "half four *pick up the trophies*"
        let isOrder =
            reader.isWord(first, Verbs.all)
            && (reader.isWord(first + 1, Sentence.determiners) || reader.isWord(first + 1, "up off out on down")
                || reader.isWord(first, Verbs.pure) && roles[max(first - 1, 0)] != .article)
        while before > part.lowerBound, !isOrder, owns(before - 1) { before -= 1 }
        if let place = (part.lowerBound..<before).first(where: { isTime($0) }) { return place }
        if part.contains(where: { roles[$0] == .opener }) { return nil }
        var behind = last + 1
        while behind < part.upperBound, follows(behind) { behind += 1 }
        return (behind..<part.upperBound).first { isTime($0) }
    }

    /// Words that change a schedule wherever they stand: "unless", "*or*, if I travel, at 11", "*no*, Tuesday", "on Thursday *if Friday is off*".
    private func changesSchedule(_ index: Int) -> Bool {
        if index > 0, roles[index - 1] == nil, reader.word(index) == "or",
            index + 1 == roles.count || roles[index + 1] != nil
        {
            return true
        }
        if roles[index] == .condition, reader.isWord(index, Self.strictConditions) { return true }
        // "order the milk *every full moon*"; "email every customer" is for all of them
        if index > 0, roles[index - 1] == .task || reader.isWord(index - 1, "at me us"),
            reader.isWord(index, "every each"),
            !reader.isWord(index - 1, Verbs.all), reader.word(index + 1) != "other"
        {
            return true
        }
        // "Sat->Sun night"
        if reader.isMark(index, ">"), reader.isMark(index - 1, "-"), index + 1 < roles.count, roles[index + 1] == nil {
            return true
        }
        let isBehindTime = roles[..<index].contains(nil)
        if isBehindTime, reader.isMark(index - 1), reader.correction(index) != nil { return true }
        return isBehindTime && reader.word(index) == "if" && !reader.isWord(index - 1, "check see ask know")
            && (index + 1..<reader.count).contains {
                reader.namesCalendarDay($0) || reader.isClockToken($0)
                    || reader.word($0 - 1) == "at" && reader.number($0) != nil
            }
    }

    /// Finds a word that directly precedes a time phrase and modifies it in a way that no rule supports: "closest *to*
    /// the 10th", "rather *than* at 9".
    private func relation(before gap: Range<Int>) -> Int? {
        let last = gap.upperBound - 1
        // "on patch Tuesday", "on a rainy Sunday", "remind me on cup final Saturday"; not "work on tax returns Saturday"
        let isFronted = gap.contains { reader.word($0) == "on" && ($0 == 0 || reader.isWord($0 - 1, "me us")) }
        if roles[last] == .task || roles[last] == .name, !reader.isWord(last, "sale call duty air site"),
            let opener = gap.dropLast().last(where: {
                !reader.isWord($0, "a an") && !(roles[$0] == .task && (isFronted || reader.tokens[$0].isCapitalised))
            }), reader.isWord(opener, "on every each after before"),
            reader.weekday(last + 1)?.isPlural == false, reader.dayNames(last + 1)?.names.days.count == 1
        {
            return last - 1
        }
        if isNameOfDay(last + 1) { return last }
        // "feeding *9, 13* and 18:00"
        let isList = reader.isMark(last, ",") && reader.number(last + 1) != nil && reader.listSeparator(last + 2) != nil
        if last > gap.lowerBound, reader.word(last) == "and" || isList,
            reader.number(last - 1) != nil && (reader.isClockToken(last + 1) || reader.number(last + 1) != nil)
                || reader.word(last - 1) == "past"
        {
            return last - 1
        }
        // "three Tuesdays in a row"
        if roles[last] == .number, reader.weekday(last + 1)?.isPlural == true { return last }
        // "may/nov 1st"
        if last > gap.lowerBound, last + 1 < roles.count, reader.isMark(last, "/") { return last - 1 }
        guard last + 1 < roles.count, gap.count > 1 || reader.word(last) != "of", reader.isWord(last, Self.relations),
            // "put the chairs outside at 8"
            reader.isWord(last, "than of") || !reader.isWord(gap.upperBound, "at on in by every each"),
            reader.word(last) != "to" || !gap.contains(where: { reader.isWord($0, Self.moves) })
        else { return nil }
        return max(gap.lowerBound, last - 1)
    }

    /// "*Super Bowl* Sunday": capitalised words before a weekday are part of its name, unless they are an object ("call
    /// *Anna* Friday") or the task, whose capital may only begin the sentence ("*Dentist* Friday at 3pm").
    private func isNameOfDay(_ day: Int) -> Bool {
        guard reader.weekday(day) != nil, reader.word(day).hasSuffix("day"), reader.tokens[day].isCapitalised,
            reader.dayNames(day)?.names.single != nil, !reader.mentions("every each weekly"),
            reader.ordinal(reader.skipping(day + 1, "the")) ?? reader.number(day + 1) ?? reader.month(day + 1) == nil,
            let start = (0..<day).reversed().prefix(while: { roles[$0] == .task && reader.tokens[$0].isCapitalised })
                .last,
            !reader.isWord(day - 1, Sentence.wanted),
            start < day - 1 || start > 0 && !reader.isClockToken(day + 1)
        else { return false }
        if start == 0 { return !reader.isWord(0, Verbs.all) }
        return !reader.isWord(start - 1, Verbs.all) && !reader.isWord(start - 1, "with to at from in of and the my our")
    }

    /// Finds a word after a time phrase that starts neither a task nor another action, when the task came earlier: "at
    /// 9 *in term time*".
    private func unexpectedWord(after gap: Range<Int>) -> Int? {
        guard gap.lowerBound > 0, let first = gap.first(where: { roles[$0] != .joint }),
            reader.isWord(first) || roles[first] != .task, roles[first] != .opener,
            !reader.isWord(first, Verbs.all), !reader.isWord(first, WordRole.openers),
            !reader.word(first).hasSuffix("ing"),
            !reader.isWord(first, "let don't"), !reader.beginsAction(first - 1..<first),
            roles[first] != .article || isTime(first + 1),
            // "Full backup on Sunday at 1, incremental on Monday at 2", "at 6pm: gym", "at 9 with Bob"
            !isComment(gap), !isNounOfSchedule(first), !reader.isJoint(gap.lowerBound) || gap.upperBound > lastTime,
            // "ask mum on Sunday what she needs"
            gap.upperBound < roles.count || !reader.isWord(first, "what how who where which why"),
            !reader.isMark(first - 1, ":"),
            !(gap.lowerBound..<first).contains(where: {
                reader.isWord($0, "to of for with from by") || reader.isWord($0, "in on at") && roles[first] != .name
            }),
            (0..<gap.lowerBound).contains(where: {
                isTaskWord($0) && !reader.isWord($0, "reminder alarm timer")
                    && ($0 > 0 && roles[$0 - 1] == .article || !reader.isWord($0, Verbs.all))
            })
                // "on weekdays in term time wake me"
                || roles[first] == .name && reader.isWord(first - 1, "in on at")
                // "remind me on the Friday closest to the 10th to pay": the task begins after "to".
                || reader.mentions("remind reminder", in: 0..<gap.lowerBound)
                    && reader.mentions("to that about", in: gap)
        else { return nil }
        return first
    }

    /// Whether the schedule stands between an article and this word: "a daily 9am *summary*".
    private func isNounOfSchedule(_ index: Int) -> Bool {
        guard roles[index] == .task, let before = roles[..<index].lastIndex(where: { $0 != nil }) else { return false }
        return before > 0 && before < index - 1 && reader.frequency(before) != nil && roles[before - 1] == .article
    }

    /// Whether the gap is a closing remark that follows punctuation and has no time word: "alarm at 5:50am, *early
    /// shift at the cafe*".
    private func isComment(_ gap: Range<Int>) -> Bool {
        reader.isMark(gap.lowerBound) && gap.upperBound == roles.count
            && gap.allSatisfy { roles[$0] != .name && roles[$0] != .condition && roles[$0] != .number }
    }

    private func isTaskWord(_ index: Int) -> Bool { roles[index] == .task || roles[index] == .opener }

    private func isTime(_ index: Int) -> Bool {
        index < roles.count && [.number, .name, .condition].contains(roles[index])
    }

    /// Whether a word in front of a task belongs to it: "the", "12", "last".
    private func owns(_ index: Int) -> Bool {
        roles[index] == .article || roles[index] == .number || roles[index] == .name
    }

    /// Whether a word after a task belongs to it: "room 12", "a table for 4", "plan the week"; not "call at 12".
    private func follows(_ index: Int) -> Bool {
        switch roles[index] {
        case .number: true
        case .name: reader.ordinal(index) == nil
        case .article: !reader.isWord(index, "all any")
        default:
            reader.isWord(index, "of for with than over under")
                // "send *to me* the hours of the week"
                || reader.isWord(reader.word(index) == "to" ? index + 1 : index, "me us him her them")
                    && (reader.word(index) == "to" || reader.word(index - 1) == "to")
                || reader.isWord(index, "and to") && roles[index - 1] == .number
                    && roles[index + 1 < roles.count ? index + 1 : index] == .number
                || reader.isMark(index, "-") && !reader.tokens[index].isSpaced
        }
    }

    /// These change a schedule wherever they stand.
    private static let strictConditions: StaticString =
        "except excluding excepted excluded unless until twice thrice x otherwise"
    private static let relations = WordSet(
        "to than with including about regarding outside from of before after until since near past beyond behind")
    private static let moves = WordSet(
        "limit move moved prepone postpone postponed shift change changed reschedule rescheduled switch restrict set push delay"
    )
}
