import WireJSON

/// Corrects typos in the vocabulary of schedules, and leaves other words alone.
///
/// Documented: schedule-language 5, point 1. A word is replaced only when it is not a known word itself, starts with
/// the same letter (or has its first two swapped) and is close enough for its length.
enum SpellingRepair {
    static func repaired(_ tokens: [Token]) -> [Token] {
        var result = tokens
        for (index, token) in tokens.enumerated() where token.kind != .mark {
            let word = token.text
            let before = index > 0 ? tokens[index - 1] : nil
            let next = index + 1 < tokens.count ? tokens[index + 1] : nil
            if word == "2", index > 0, before?.isClock == true || beforeTo.contains(result[index - 1].text), let next,
                Verbs.all.contains(next.text)
            {
                (result[index].kind, result[index].text) = (.word, "to")
            } else if let full = shorthands[word], full != "until" || !articles.contains(before?.text ?? "") {
                (result[index].kind, result[index].text) = (.word, full)
            } else if ["a", "p"].contains(word), tokens[(index + 1)...].allSatisfy({ $0.text == "." }),
                before?.isClock == true
                    || before?.isNumber == true && index > 1
                        && ["at", "today", "tomorrow"].contains(tokens[index - 2].text)
            {
                // "at 5 p"
                result[index].text += "m"
            } else if token.kind != .word {
                continue
            } else if let unit = possessiveUnit(word, before?.text ?? "", next?.text ?? "") {
                result[index].text = unit
            } else if let repaired = word == "ever" && beginsInterval(next) ? "every" : repair(word, behind: before) {
                result[index].repairedFrom = word
                result[index].text = repaired
            }
        }
        return result
    }

    /// After these words, "2" may mean "to": "remind me tomorrow 2 buy milk".
    private static let beforeTo = WordSet("me us am pm tomorrow today tonight morning afternoon evening")
    /// After these words, "till" is a noun and does not mean "until": "open the till".
    private static let articles = WordSet("the a my our their")

    /// Whether the token shows that a preceding "ever" is a typo for "every", as in "ever day" but not "ever since".
    private static func beginsInterval(_ token: Token?) -> Bool {
        if case .ordinal? = token?.kind { return true }
        return token.map { $0.isNumber || Lexicon.units[$0.text] != nil || Lexicon.weekday($0.text) != nil } ?? false
    }

    /// Drops the possessive from a unit that is part of the schedule: "every month's first Monday", "month's end".
    /// Returns nil for "this month's report", which describes the task.
    private static func possessiveUnit(_ word: String, _ before: String, _ next: String) -> String? {
        let isEdge = ["month's", "quarter's"].contains(word) && ["end", "start", "first", "last"].contains(next)
        let isRepeated =
            ["month's", "quarter's", "year's", "week's"].contains(word) && ["every", "each"].contains(before)
        return isEdge || isRepeated ? String(word.dropLast(2)) : nil
    }

    /// Corrects a word in context. After a number or "every" a unit is likely, so units are matched more loosely.
    private static func repair(_ word: String, behind token: Token?) -> String? {
        if let repaired = repair(word) { return repaired }
        guard let token,
            token.isNumber || ["every", "each", "other"].contains(token.text) || Lexicon.numbers[token.text] != nil
        else { return nil }
        let candidates = units.filter { $0.first == word.utf8.first }
        return closest(to: word, lengths: 3...8, among: candidates) { typed, _ in typed.count < 5 ? 1 : 2 }
    }

    static func repair(_ word: String) -> String? {
        closest(to: word, lengths: 4...14, among: vocabulary, allowance: allowance)
    }

    /// Returns the candidate with the smallest edit distance. A tie goes to the one with the same last letter, so
    /// "monthy" becomes "monthly".
    private static func closest(
        to word: String, lengths: ClosedRange<Int>, among candidates: [[UInt8]], allowance: ([UInt8], [UInt8]) -> Int
    ) -> String? {
        guard lengths.contains(word.utf8.count), word.utf8.allSatisfy(\.isWordLetter), !isKnown(word) else {
            return nil
        }
        let letters = Array(word.utf8)
        var best: (rank: (Int, Int), word: [UInt8])?
        for candidate in candidates
        where candidate[0] == letters[0] || candidate[0] == letters[1] && candidate[1] == letters[0] {
            let limit = allowance(letters, candidate)
            guard limit > 0, let distance = EditDistance.between(bytes: letters, candidate, limit: limit) else {
                continue
            }
            let rank = (distance, candidate.last == letters.last ? 0 : 1)
            if best.map({ rank < $0.rank }) ?? true { best = (rank, candidate) }
        }
        return best.map { String(decoding: $0.word, as: UTF8.self) }
    }

    private static func isKnown(_ word: String) -> Bool {
        lookalikes.contains(word) || vocabulary.contains { $0.elementsEqual(word.utf8) } || Lexicon.weekday(word) != nil
            || Lexicon.month(word) != nil || Lexicon.units[word] != nil || Lexicon.numbers[word] != nil
            || Lexicon.ordinal(word) != nil || Lexicon.dayParts[word] != nil || Lexicon.frequency(word) != nil
    }

    /// The edit distance allowed for a word of this length. It is 0 if the two lengths differ too much.
    private static func allowance(typed: [UInt8], candidate: [UInt8]) -> Int {
        let difference = abs(typed.count - candidate.count)
        let hasSameLetters = difference == 0 && typed.sorted() == candidate.sorted()
        switch typed.count {
        // A four-letter word may lack a letter or have two swapped. Allowing a wrong letter would match too many real
        // words.
        case ...4: return candidate.count == 5 || hasSameLetters ? 1 : 0
        case 5: return difference <= 1 ? 1 : 0
        case 6: return difference <= 2 ? (candidate.count >= 8 || hasSameLetters ? 2 : 1) : 0
        // Only the `generous` words get two edits. Others are too close to real words ("staging", "starting").
        default: return difference <= 2 ? (generous.contains(candidate) ? 2 : 1) : 0
        }
    }

    /// Common abbreviations and informal spellings, with the words they stand for.
    private static let shorthands = [String: String](names: [
        "tmrw|tmr|tmro|tmw|tomo|2moro|2morrow": "tomorrow", "tonite|2nite|2night": "tonight",
        "evry|evr|ev|evrey": "every", "thru": "through", "till|til": "until", "oclock|uhr": "o'clock",
        "wknd|wkend": "weekend", "wkday": "weekday", "wkdays": "weekdays", "wknds": "weekends", "pls|plz": "please",
        "msg": "message", "txt": "text", "adn|nad|amd": "and", "dya": "day", "dyas": "days", "noom|noonish": "noon",
        "midnite": "midnight",
        "dont": "don't", "cant": "can't", "wont": "won't", "bizday": "workday", "nites": "nights", "morn": "morning",
        "aft": "afternoon", "hrly": "hourly", "wkly": "weekly", "mthly": "monthly", "beg": "beginning", "u": "you",
        "abt": "about", "nxt": "next", "tho": "though", "thats": "that's", "lmk": "notify", "incl": "including",
        "tomorrows": "tomorrow's", "todays": "today's", "yesterdays": "yesterday's", "forthnight": "fortnight",
        "2day": "today", "b4": "before", "postmeridiem": "pm", "antemeridiem": "am",
    ])

    private static let vocabulary = letters(
        """
        sunday monday tuesday wednesday thursday friday saturday sundays mondays tuesdays wednesdays thursdays \
        fridays saturdays january february april august september october november december second seconds minute \
        minutes hours weeks month months quarter years every everyday each daily hourly weekly monthly yearly \
        quarterly annually nightly biweekly fortnightly weekday weekdays weekend weekends business working tomorrow \
        tonight today morning mornings afternoon evening evenings midnight midday night between until through \
        starting beginning except excluding other twice remind reminder noon during send notify first third fourth \
        last eleven twelve twenty thirty fifteen fifteenth twentieth christmas eastern pacific o'clock schedule
        """)

    private static let units = letters(
        "minute minutes hour hours week weeks month months year years second seconds")

    private static func letters(_ words: String) -> [[UInt8]] { words.utf8.split(separator: .space).map(Array.init) }

    /// Words that resemble no other word and so tolerate two edits. Most are names of days and months.
    private static let generous = Set(
        vocabulary.filter { word in
            ["day", "days", "ber", "ary"].contains { word.reversed().starts(with: $0.utf8.reversed()) }
        }
            + letters("tomorrow weekend weekends afternoon quarterly annually christmas fifteenth twentieth"))

    /// Real words that would otherwise be corrected as typos. An addition to `vocabulary` may need more of them.
    private static let lookalikes = WordSet(
        """
        actually easter dairy ever excerpt expect forth horse house lasts least minus money mount mouth mouths
        others otter reminded reminders reminds schedules scheduled spend staring sundae toady very weak weakly weed
        weeds wheel yeah yearn yours frida mourning moaning moth moths dally secant seconded minuet minutiae honour
        stating starring weakens nigh though toddy twine remand rewind firsts thirds thirsty drily untie fourths
        scheduler christian
        """)
}
