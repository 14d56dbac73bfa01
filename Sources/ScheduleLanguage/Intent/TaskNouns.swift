/// Nouns that name a task by themselves.
enum TaskNouns {
    /// The known verb or noun that such a word is made from: "check" for "healthcheck", "monitor" for "monitoring",
    /// "rotate" for "rotations". Nil for any other word.
    static func base(of word: String) -> String? {
        let forms = word.hasSuffix("s") ? [word, String(word.dropLast())] : [word]
        return forms.flatMap(stems).first(where: isKnown) ?? forms.flatMap(endings).first(where: isKnown)
    }

    private static func isKnown(_ word: String) -> Bool {
        Verbs.all.contains(word) || Sentence.wanted.contains(word) || others.contains(word)
    }

    /// The word, and what it may be without a suffix: "scrape" for "scraping", "scan" for "scanner".
    private static func stems(_ word: String) -> [String] {
        guard let suffix = ["ing", "ion", "er", "ment", "up"].first(where: word.hasSuffix) else { return [word] }
        let stem = String(word.dropLast(suffix.count))
        return [word, stem, stem + "e", String(stem.dropLast())]
    }

    /// What may be the second part of a compound, the longest first.
    private static func endings(_ word: String) -> [String] {
        stride(from: word.count - 2, through: 4, by: -1).map { String(word.suffix($0)) }
    }

    private static let others = WordSet(
        """
        analytics audit batch billing cardio chore diagnostics etl gym health heartbeat housekeeping huddle keepalive \
        medication medicine meditation meds metric payroll pill pomodoro probe reconciliation retro stat status \
        telemetry uptime verification vitamin watchdog webhook workout yoga
        """)
}
