/// The grammatical role of a word that no rule has read.
enum WordRole {
    /// A word of the task.
    case task
    /// Introduces a clause that belongs to the task: "that", "about".
    case opener
    /// A connecting word that belongs to neither the task nor the schedule: "of", "and", "please".
    case joint
    case article
    /// A cardinal number.
    case number
    /// Names a time: "week", "last", "3rd", "evening".
    case name
    /// Introduces a restriction on the schedule: "until", "except", "during".
    case condition

    static func of(_ index: Int, in reader: Reader) -> WordRole {
        switch reader.tokens[index].kind {
        case .number(1) where reader.tokens[index].text == "one": return .article
        // "the minibar in 214"
        case .number(100...999) where reader.word(index - 1) == "in": return .task
        // "on 18.30"
        case .decimal where reader.isWord(index - 1, "on at by"): return .condition
        // "…, room 12", "…, 120 euros"; "rooms 101 to 120"
        case .number where reader.isWord(index - 1, Reader.numbered) && reader.rangeSeparator(index + 1) == nil:
            return .task
        case .number where reader.isWord(index + 1, Reader.counted): return .task
        case .number, .decimal: return .number
        case .ordinal, .clock, .date, .timestamp, .amount, .minuteMark, .slashed: return .name
        // "at 00x"
        case .opaque where reader.word(index - 1) == "at" && reader.tokens[index].text.utf8.first?.isDigit == true:
            return .name
        case .opaque: return reader.multiplier(index) == nil ? .task : .number
        case .mark: return .joint
        case .zoneName, .offset, .channel, .email, .link: return .task
        case .word: break
        }
        let word = reader.word(index)
        // "Mo, Mi, Fr": days in another language
        if reader.isWord(index, "mo di mi do fr sa su tu th"), reader.isMark(index - 1),
            reader.isMark(index + 1)
        {
            return .name
        }
        // "year 11"
        if word == "year", reader.number(index + 1) != nil { return .task }
        // "the X-ray archive", "swim x 20 mins"
        if word == "x", index == 0 || reader.isMark(index + 1, "-") || reader.lengthOfTime(index + 1) != nil {
            return .task
        }
        if index == 0, reader.isWord(0, Sentence.courtesies) { return .joint }
        // "scale the pool down *to* 3", "turn the heating up to 21", "preheat the oven to 200"
        let level = word == "up" && reader.word(index + 1) == "to" ? index + 2 : index + 1
        if word == "to" || level > index + 1, reader.number(level) != nil,
            (0..<index).contains(where: {
                reader.isWord($0, measured) || reader.isWord($0, "set") && reader.isWord(index - 1, "down up zero")
            })
        {
            return .article
        }
        // "£1 each"
        if word == "each", index > 0, reader.number(index - 1) != nil || reader.kind(index - 1) == .opaque {
            return .task
        }
        // "start it up again", "to start the server", "to rest"
        let isVerb = reader.word(index - 1) == "to" || reader.isWord(index + 1, "it them")
        if isVerb, reader.isWord(index, "start end rest") { return .task }
        // "the failed jobs from yesterday"
        if word == "yesterday", reader.isWord(index - 1, "from of") { return .task }
        // "…, but remind me", "Since Tom left, …"
        if word == "but", reader.isWord(index + 1, Verbs.all) || reader.isWord(index + 1, Sentence.pronouns) {
            return .joint
        }
        if word == "since", index == 0 || reader.isMark(index - 1) { return .opener }
        // "10 minutes of Spanish"
        if word == "of", reader.unit(index - 1) != nil, reader.number(index - 2) != nil { return .article }
        if reader.beginsComment(index) { return .opener }
        if reader.isWord(index, conditions) { return .condition }
        if reader.isWord(index, openers) { return .opener }
        if reader.isWord(index, articles) { return .article }
        if reader.isWord(index, joints) { return .joint }
        let isNamed =
            reader.isWord(index, names) || reader.unit(index) != nil || Lexicon.frequency(word) != nil
            || Lexicon.dayParts[word] != nil || Lexicon.clockWord(word) != nil
            || word.utf8.count > 3 && (Lexicon.weekday(word) != nil || Lexicon.month(word) != nil && word != "march")
        return isNamed ? .name : .task
    }

    /// After these verbs and nouns, "to" and a number give a level rather than a time.
    private static let measured: StaticString =
        "scale resize turn preheat heat warm cool dim lower raise thermostat heating oven temperature volume brightness"
    private static let conditions = WordSet(
        """
        except excluding excepted excluded x unless until every each per during throughout through within before after since between twice thrice \
        but no not without minus barring besides sans omitting when while whenever otherwise
        """)
    static let openers = WordSet("called named titled that that's about regarding re because so if whether")
    private static let articles = WordSet(
        "the a an my our your his her their its this these those all any some few several")
    private static let joints = WordSet(
        """
        of in on at for by to with from as up than over under and or then also plus n just only please thanks it is are be \
        again me us him them exactly around though too lol
        """)
    private static let names = WordSet(
        """
        last final penultimate next previous end ending start starting beginning middle half rest times early late odd even \
        other alternate weekday weekdays weekend weekends workday workdays business working fortnight fortnights midweek \
        overnight today tomorrow yesterday tonight ago past nightly weeknight weeknights holiday holidays vacation \
        summer winter spring autumn season semester term lent ramadan advent mid midmonth midmorning midafternoon coming upcoming current duration \
        clock following remainder onward onwards am pm o'clock ish twilight daybreak nightfall exclusive q1 q2 q3 q4 h1 h2
        """)
}
