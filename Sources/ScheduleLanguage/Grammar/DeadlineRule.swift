/// "before June", "before the summer". It ends a recurring schedule, but belongs to the task of a single run.
struct Deadline {
    /// The position of "before".
    let position: Int
    /// The first day of the month, or nil for a season.
    let day: DayReference?
}

extension Reader {
    static let seasons: StaticString = "spring summer autumn fall winter"

    func deadline(_ start: Int) -> Deadline? {
        let joint = skipping(isMark(start, ",") ? start + 1 : start, "and but")
        let before = skipping(joint, "ending stopping finishing end stop")
        let period = skipping(before + 1, "the next")
        guard word(before) == "before", month(period) != nil || isWord(period, Self.seasons),
            endsPhrase(period + 1) || isYear(period + 1) || word(period + 2) == "times"
        else { return nil }
        let day = month(period).map { DayReference.inNamedMonth(.day(1), month: $0, year: year(period + 1)?.value) }
        return Deadline(position: before, day: day)
    }
}
