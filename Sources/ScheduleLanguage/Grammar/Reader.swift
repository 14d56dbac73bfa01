/// Gives access to a prompt's tokens by position. Every grammar rule is an extension of this type.
///
/// A rule takes a start position and returns its result with the next position, or nil if it does not match. It throws
/// if it matches an impossible or ambiguous value. A comment that only quotes phrases gives examples of the input that
/// the code below it handles. Asterisks mark the words in question.
struct Reader: Sendable {
    /// The result of a rule that can produce several fragments from one phrase.
    typealias KindsFound = (kinds: [Fragment.Kind], next: Int)

    let tokens: [Token]
    /// The letters of each word and a space after every token; rules compare these instead of strings.
    private let letters: [UInt8]
    /// Where each token starts in `letters`.
    private let starts: [Int]
    /// The byte of each punctuation token, and 0 for any other token.
    private let marks: [UInt8]
    private let units: [TimeUnit?]
    private let months: [Int?]
    private let weekdays: [(day: Int, isPlural: Bool)?]
    /// The position of the last month name, or -1 if there is none.
    let lastMonth: Int
    /// See `ScheduleRequest.ownZones`.
    let ownZones: [String: String]

    init(tokens: [Token], ownZones: [String: String] = [:]) {
        self.tokens = tokens
        self.ownZones = ownZones
        var letters: [UInt8] = []
        starts = tokens.map { token in
            let start = letters.count
            if token.kind == .word { letters.append(contentsOf: token.text.utf8) }
            letters.append(.space)
            return start
        }
        self.letters = letters + [.space]
        marks = tokens.map { $0.kind == .mark && $0.text.utf8.count == 1 ? $0.text.utf8.first ?? 0 : 0 }
        // A capitalised "HR", as in "to HR", is a department and not an hour.
        units = tokens.map { $0.kind != .word || $0.text == "hr" && $0.isCapitalised ? nil : Lexicon.units[$0.text] }
        months = tokens.map { $0.kind == .word ? Lexicon.month($0.text) : nil }
        weekdays = tokens.map { $0.kind == .word ? Lexicon.weekday($0.text) : nil }
        lastMonth = months.lastIndex { $0 != nil } ?? -1
    }

    var count: Int { tokens.count }

    func isWord(_ index: Int) -> Bool { index >= 0 && index < starts.count && letters[starts[index]] != .space }

    /// Returns the word at `index`, or an empty string if the token is not a word.
    func word(_ index: Int) -> String { isWord(index) ? tokens[index].text : "" }

    /// Whether the token is one of `words`, a short list separated by spaces.
    func isWord(_ index: Int, _ words: StaticString) -> Bool { after(index, words, separator: .space) != nil }

    /// Whether the token is one of `words`. Use this form for a long list.
    func isWord(_ index: Int, _ words: WordSet) -> Bool { isWord(index) && words.contains(tokens[index].text) }

    /// Whether one of `words` occurs in the range, which by default is the whole prompt.
    func mentions(_ words: StaticString, in range: Range<Int>? = nil) -> Bool {
        (range ?? 0..<count).contains { isWord($0, words) }
    }

    /// Whether the token is a punctuation mark.
    func isMark(_ index: Int) -> Bool { index >= 0 && index < marks.count && marks[index] != 0 }

    /// Whether the token is one of the ASCII punctuation marks in `anyOf`.
    func isMark(_ index: Int, _ anyOf: StaticString) -> Bool {
        isMark(index) && anyOf.withUTF8Buffer { $0.contains(marks[index]) }
    }

    /// Returns the position after the first of `phrases` that matches at `index`. Phrases are separated by "|".
    func after(_ index: Int, _ phrases: StaticString, separator: UInt8 = UInt8(ascii: "|")) -> Int? {
        guard isWord(index) else { return nil }
        let first = letters[starts[index]]
        return phrases.withUTF8Buffer { list in
            for start in list.indices where list[start] == first && (start == 0 || list[start - 1] == separator) {
                var (place, letter, next) = (start, starts[index], index + 1)
                while place < list.count, list[place] != separator, list[place] == letters[letter] {
                    if list[place] == .space { next += 1 }
                    (place, letter) = (place + 1, letter + 1)
                }
                if letters[letter] == .space, place == list.count || list[place] == separator { return next }
            }
            return nil
        }
    }

    /// Returns the next position if the token is one of `words`, and otherwise `index`.
    func skipping(_ index: Int, _ words: StaticString) -> Int { isWord(index, words) ? index + 1 : index }

    func number(_ index: Int) -> Int? { if case .number(let value)? = kind(index) { value } else { nil } }

    func kind(_ index: Int) -> Token.Kind? { tokens.indices.contains(index) ? tokens[index].kind : nil }

    /// "seven" as opposed to `7`.
    func isSpelled(_ index: Int) -> Bool { tokens[index].text.utf8.first?.isDigit == false }

    func ordinal(_ index: Int) -> Int? {
        if case .ordinal(let value)? = kind(index) { value } else { word(index) == "second" ? 2 : nil }
    }

    func unit(_ index: Int) -> TimeUnit? { units.indices.contains(index) ? units[index] : nil }

    /// 1 to 12.
    func month(_ index: Int) -> Int? { months.indices.contains(index) ? months[index] : nil }

    /// Skips a comma, "and", "or" and their like between the items of a list.
    func listSeparator(_ index: Int) -> Int? {
        var next = index
        if isMark(next, ",/+") { next += 1 }
        next = after(next, "and|n|plus|or|as well as") ?? next
        return next > index ? next : nil
    }

    /// 0 for Sunday to 6 for Saturday, and whether it is a plural.
    func weekday(_ index: Int) -> (day: Int, isPlural: Bool)? {
        // "put the seedlings out in the sun"
        !weekdays.indices.contains(index) || after(index - 1, "the sun") != nil ? nil : weekdays[index]
    }
    /// Returns the position after the name of a day or month, with the full stop of an abbreviation: "Thurs. at 9".
    func afterName(_ index: Int) -> Int {
        let isShort = word(index).utf8.count <= (month(index) == nil ? 5 : 4)
        return isShort && isMark(index + 1, ".") && index + 2 < count && !isMark(index + 2, ".") ? index + 2 : index + 1
    }

    /// Guesses from its form whether a word is a plural or acts as one: "tickets", "people", "anything".
    func isPlural(_ index: Int) -> Bool {
        isWord(index, "anything everything anyone everyone anybody everybody people children men women")
            || word(index).hasSuffix("s") && !["ss", "us", "'s"].contains(where: word(index).hasSuffix)
    }
    func isYear(_ index: Int) -> Bool { number(index).map((1970...2099).contains) ?? false }

    func isClause(_ index: Int) -> Bool {
        isWord(index, "that which who whose whom where if when whenever whether not without")
            || after(index, "with no") != nil
    }

    func isParticiple(_ index: Int) -> Bool {
        word(index).hasSuffix("ed") && !word(index).hasSuffix("eed") && !isPlural(index + 1)
            || word(index).hasSuffix("ing") && isPlural(index - 1) || word(index).hasSuffix("due")
            || isWord(index, "bought sold sent paid made left taken written held")
            || word(index).hasPrefix("un") && !word(index).hasPrefix("uni") && !isPlural(index + 1)
    }

    /// "morning", "nights"
    func partOfDay(_ index: Int) -> DayPart? { isWord(index) ? Lexicon.dayParts[word(index)] : nil }
    /// "noon", "midnight"
    func clockWord(_ index: Int) -> WrittenClock? { Lexicon.clockWord(word(index)) }
    /// "daily", "weekly"
    func frequency(_ index: Int) -> Amount? { isWord(index) ? Lexicon.frequency(word(index)) : nil }

    /// Parses one or more items with the rule `item`: "X, X and X".
    func list<Item>(_ start: Int, _ item: (Int) -> (Item, Int)?) -> (values: [Item], next: Int)? {
        guard var (value, next) = item(start) else { return nil }
        var values = [value]
        while values.count < 60, let separated = listSeparator(next), let found = item(separated) {
            (value, next) = found
            values.append(value)
        }
        return (values, next)
    }

    /// A list of plain numbers and ranges of them: "0, 15 and 30", "1 to 5".
    func numbers(_ start: Int) -> (values: [Int], next: Int) {
        let found = list(start) { index -> (ClosedRange<Int>, Int)? in
            guard let first = number(index), word(index + 1) != "times" else { return nil }
            guard let end = rangeSeparator(index + 1), let last = number(end), last > first, last < 60 else {
                return (first...first, index + 1)
            }
            return (first...last, end + 1)
        }
        return (found?.values.flatMap(\.self) ?? [], found?.next ?? start)
    }

    /// Skips what joins the ends of a range: "to", "through", "-".
    func rangeSeparator(_ index: Int) -> Int? {
        if isMark(index, "-"), isWord(index + 1, "to through thru"), isMark(index + 2, "-") {
            return index + 3
        }
        if isMark(index, "-") { return index + 1 }
        if isMark(index, "."), isMark(index + 1, ".") { return isMark(index + 2, ".") ? index + 3 : index + 2 }
        return after(index, "up to|right through|to|through|until")
    }

    /// Also accepts "and" as the separator, if "between" precedes the range's first item at `start`.
    func rangeSeparator(_ index: Int, itemAt start: Int) -> Int? {
        word(start - 1) == "between" && word(index) == "and" ? index + 1 : rangeSeparator(index)
    }

    /// Whether the token joins two parts of a sentence, as "and", "then" and a comma do.
    func isJoint(_ index: Int) -> Bool {
        isWord(index, "and then plus also") || isMark(index, ",;.")
    }

    /// Returns the position before a phrase, skipping "another one": "tomorrow at 9:05 *and* another one at 9:15".
    func placeBefore(_ index: Int) -> Int {
        let place = number(index - 1) == 1 ? index - 2 : index - 1
        return word(place) == "another" ? place - 1 : index - 1
    }

    /// Whether "and" or "then" joins another verb there: "and mail me the log".
    func beginsAction(_ range: Range<Int>) -> Bool {
        range.contains {
            isWord($0, "and then")
                && (isWord($0 + 1, Verbs.all) || word($0 + 1) == "let" || Verbs.isThirdPerson(word($0 + 1)))
        }
    }

    /// Whether another command starts after punctuation in the range: ", *send it* on Friday", "; *wash the car*".
    func beginsOrder(_ range: Range<Int>) -> Bool {
        range.contains {
            isMark($0, ",;.") && isWord($0 + 1, Verbs.all) && isWord($0 + 2, Sentence.determiners)
        }
    }

    /// Whether any rule can start at this token. Punctuation can start only an exception or a zone in brackets.
    func mayBegin(_ index: Int) -> Bool {
        switch tokens[index].kind {
        case .channel, .email, .link: false
        case .mark: isMark(index, ",(") && index + 1 < count && !isMark(index + 1)
        default: true
        }
    }

    /// Returns the normalised words of the range, for use in messages.
    func quote(_ range: Range<Int>) -> String {
        range.clamped(to: 0..<tokens.count).map { tokens[$0].foreignSpelling ?? tokens[$0].text }.joined(separator: " ")
    }
}

extension ClosedRange<Int> {
    /// Returns the values from `from` through `to`, wrapping around at the end: Friday to Monday, November to March.
    func wrapping(from: Int, to: Int) -> Set<Int> {
        Set(filter { from <= to ? from <= $0 && $0 <= to : $0 >= from || $0 <= to })
    }
}

extension Optional {
    /// Works like `??`, but keeps the type of the thrown error.
    func or(_ other: @autoclosure () throws(Refusal) -> Wrapped?) throws(Refusal) -> Wrapped? {
        if let self { return self }
        return try other()
    }
}
