/// Looks at tokens by place; every rule of the grammar is an extension of it.
///
/// A rule takes the place to start at and gives what it read together with the place after it, or nil when it does not
/// apply. It throws when it applies but what was said cannot be.
struct Reader: Sendable {
    /// What a rule read that says several things at once.
    typealias KindsFound = (kinds: [Fragment.Kind], next: Int)

    let tokens: [Token]
    /// The letters of each word and a space behind every token; rules compare these instead of strings.
    private let letters: [UInt8]
    /// Where each token starts in `letters`.
    private let starts: [Int]
    /// The byte of each mark; 0 for what is none.
    private let marks: [UInt8]
    private let units: [TimeUnit?]
    private let months: [Int?]
    private let weekdays: [(day: Int, isPlural: Bool)?]
    /// The last place where a month is named; -1 without any.
    let lastMonth: Int

    init(tokens: [Token]) {
        self.tokens = tokens
        var letters: [UInt8] = []
        starts = tokens.map { token in
            let start = letters.count
            if token.kind == .word { letters.append(contentsOf: token.text.utf8) }
            letters.append(.space)
            return start
        }
        self.letters = letters + [.space]
        marks = tokens.map { $0.kind == .mark && $0.text.utf8.count == 1 ? $0.text.utf8.first ?? 0 : 0 }
        // "to HR"
        units = tokens.map { $0.kind != .word || $0.text == "hr" && $0.isCapitalised ? nil : Lexicon.units[$0.text] }
        months = tokens.map { $0.kind == .word ? Lexicon.month($0.text) : nil }
        weekdays = tokens.map { $0.kind == .word ? Lexicon.weekday($0.text) : nil }
        lastMonth = months.lastIndex { $0 != nil } ?? -1
    }

    var count: Int { tokens.count }

    /// Whether any word stands there.
    func isWord(_ index: Int) -> Bool { index >= 0 && index < starts.count && letters[starts[index]] != .space }

    /// The word at that place, or an empty string when there is none.
    func word(_ index: Int) -> String { isWord(index) ? tokens[index].text : "" }

    /// Whether one of a few words stands there; they are written with a space between them.
    func isWord(_ index: Int, _ words: StaticString) -> Bool { after(index, words, separator: .space) != nil }

    /// Whether one of many words stands there.
    func isWord(_ index: Int, _ words: WordSet) -> Bool { isWord(index) && words.contains(tokens[index].text) }

    /// Whether one of a few words stands anywhere in a range, by default in the whole prompt.
    func mentions(_ words: StaticString, in range: Range<Int>? = nil) -> Bool {
        (range ?? 0..<count).contains { isWord($0, words) }
    }

    /// Whether any mark stands there.
    func isMark(_ index: Int) -> Bool { index >= 0 && index < marks.count && marks[index] != 0 }

    /// Whether one of those marks, of one byte each, stands there.
    func isMark(_ index: Int, _ anyOf: StaticString) -> Bool {
        isMark(index) && anyOf.withUTF8Buffer { $0.contains(marks[index]) }
    }

    /// The place after the first of some phrases that stands there; they are written with "|" between them.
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

    /// The place after one of the words, or the same place when none stands there.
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
    /// The place behind the name of a day or month, with the full stop of an abbreviation: "Thurs. at 9".
    func afterName(_ index: Int) -> Int {
        let isShort = word(index).utf8.count <= (month(index) == nil ? 5 : 4)
        return isShort && isMark(index + 1, ".") && index + 2 < count && !isMark(index + 2, ".") ? index + 2 : index + 1
    }

    /// By its form alone: "tickets", "people", "anything".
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

    /// What a rule reads, alone or in a list: "X, X and X".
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

    /// The same where the range's first item begins at `start`: after "between", "and" joins its ends too.
    func rangeSeparator(_ index: Int, itemAt start: Int) -> Int? {
        word(start - 1) == "between" && word(index) == "and" ? index + 1 : rangeSeparator(index)
    }

    /// Whether a word or mark stands there that adds another part: "and", "then", a comma.
    func isJoint(_ index: Int) -> Bool {
        isWord(index, "and then plus also") || isMark(index, ",;.")
    }

    /// The place before a phrase where a joint may stand: "tomorrow at 9:05 *and* another one at 9:15".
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

    /// Whether a mark sets off another order there: ", *send it* on Friday", "; *wash the car*".
    func beginsOrder(_ range: Range<Int>) -> Bool {
        range.contains {
            isMark($0, ",;.") && isWord($0 + 1, Verbs.all) && isWord($0 + 2, Sentence.determiners)
        }
    }

    /// Whether any rule can begin there: marks do so only before an exception or a zone in brackets.
    func mayBegin(_ index: Int) -> Bool {
        switch tokens[index].kind {
        case .channel, .email, .link: false
        case .mark: isMark(index, ",(") && index + 1 < count && !isMark(index + 1)
        default: true
        }
    }

    /// The prompt's own words at those places, for messages.
    func quote(_ range: Range<Int>) -> String {
        range.clamped(to: 0..<tokens.count).map { tokens[$0].text }.joined(separator: " ")
    }
}

extension ClosedRange<Int> {
    /// The values from one to another, going on at the start behind the end: Friday to Monday, November to March.
    func wrapping(from: Int, to: Int) -> Set<Int> {
        Set(filter { from <= to ? from <= $0 && $0 <= to : $0 >= from || $0 <= to })
    }
}

extension Optional {
    /// The value, or else what another rule reads: `??` that keeps the type of the error.
    func or(_ other: @autoclosure () throws(Refusal) -> Wrapped?) throws(Refusal) -> Wrapped? {
        if let self { return self }
        return try other()
    }
}
