internal import CivilTime

/// The words that can start a time phrase, including prepositions. Most words cannot, so one lookup here avoids trying
/// every rule on them.
enum TemporalStarters {
    static func contains(_ word: Word) -> Bool { word.isNumeric || words.contains(word.text) }

    private static let words: Set<String> = Set([
        "yesterday", "last", "earlier", "later", "today", "tonight", "this", "the", "day", "end", "close", "start",
        "beginning", "next", "following", "coming", "weekend", "noon", "midday", "midnight", "half", "quarter", "eod",
        "cob", "eob", "eow", "eom", "eoq", "eoy", "no", "not", "first",
    ])
    .union(TemporalReader.prepositions)
    .union(EnglishCalendar.tomorrows)
    .union(EnglishCalendar.weekdays.keys)
    .union(EnglishNames.weekdayAbbreviations.keys)
    .union(EnglishCalendar.months.keys)
    .union(EnglishCalendar.numbers.keys)
    .union(EnglishCalendar.ordinals.keys)
}
