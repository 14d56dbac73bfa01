/// What a schedule leaves out: "except Wednesdays", "but not on weekends", "none on Sundays", "excluding August", "except at noon".
///
/// Documented: schedule-language 5, points 5, 7 and 11 (a negation that is an exception).
extension Reader {
    typealias ExceptFound = (exception: Exception, next: Int)

    func except(_ start: Int) throws(Refusal) -> ExceptFound? {
        if let found = try excluded(start) { return found }
        guard var next = exceptWord(start) else { return nil }
        var exception = Exception()
        while next < count {
            let place = skipping(skipping(next, "on for in at every each also"), "the")
            if let refusal = unknownDays(place) { throw refusal }
            guard let found = try exceptItem(next, place, into: &exception) else { break }
            next = found
            guard let separated = listSeparator(next), startsException(separated) else { break }
            next = skipping(separated, "not except")
        }
        return exception.isEmpty ? nil : (exception, next)
    }

    /// "Sundays excluded", "with weekends off"
    private func excluded(_ start: Int) throws(Refusal) -> ExceptFound? {
        let index = skipping(skipping(isMark(start, ",") ? start + 1 : start, "with"), "the")
        guard let found = dayNames(index), isWord(found.next, "excluded excepted off") else { return nil }
        return (Exception(days: found.names.days), found.next + 1)
    }

    private func exceptItem(_ start: Int, _ place: Int, into exception: inout Exception) throws(Refusal) -> Int? {
        if let found = try dates(start).or(try dates(place)) {
            exception.dates += found.days
            return found.next
        }
        if let found = try monthDays(start).or(try bareMonthDay(place)) {
            exception.monthDays += found.days.days
            return found.next
        }
        if let found = dayNames(place) {
            exception.days.formUnion(found.names.days)
            guard let part = partOfDay(found.next), part != .night else { return found.next }
            exception.parts.append(part)
            return found.next + 1
        }
        if let found = monthList(skipping(place, "the month months")) {
            exception.months.formUnion(found.months)
            return found.next
        }
        if let found = try window(start) {
            exception.window = found.window
            return found.next
        }
        let bare = try clock(place, allowsBareHour: true).map { (clocks: [$0.clock], next: $0.next) }
        let found = try times(start).or(try times(place)) ?? bare
        exception.times += found?.clocks ?? []
        return found?.next
    }

    private func startsException(_ index: Int) -> Bool {
        let place = skipping(index, "on in not except the for")
        return isDayLike(place) || unknownDays(place) != nil || ordinal(place) != nil
    }

    /// Returns the position after the words that introduce an exception.
    func exceptWord(_ start: Int) -> Int? {
        let index = isMark(start, ",") ? start + 1 : start
        if let next = after(index, "other than|apart from|aside from|save for|with the exception of|leaving out") {
            return next
        }
        if isWord(index, "except excluding excepting besides minus skipping omitting barring sans") {
            return skipping(index + 1, "for on in during")
        }
        if isWord(index, "but though") { return butNot(index + 1) }
        if word(index) == "not", isDayLike(skipping(index + 1, "on in during at the")) {
            return skipping(index + 1, "during")
        }
        if isWord(index, "skip never no none nothing save bar without less"), start > 0,
            isDayLike(skipping(index + 1, "on in the during at"))
        {
            return index + 1
        }
        return nil
    }

    /// "but not on", "but never on", "but skip", "but don't run it on", "but Sunday".
    private func butNot(_ start: Int) -> Int? {
        if isWord(start, "not never skip no excluding without except") { return skipping(start + 1, "for") }
        if let next = after(start, "don't|do not") {
            // "but don't send it on weekends"
            return (next..<next + 4).first { isWord($0, "on in during at") }
        }
        return isDayLike(skipping(skipping(start, "on in"), "the")) && !replaces(start) ? start : nil
    }

    private func isDayLike(_ index: Int) -> Bool {
        dayNames(index) != nil || monthList(index) != nil || holiday(index) != nil
            || (ordinal(index) != nil && endsPhrase(index + 1)) || number(index) != nil && month(index + 1) != nil
    }

    /// Returns a request for clarification for days whose dates the mock cannot know, such as "holidays" or "my
    /// vacation".
    func unknownDays(_ index: Int) -> Refusal? {
        let place = skipping(
            skipping(index, "the my our public bank national federal school us uk"), "public bank national")
        guard isWord(place, "holidays holiday vacation vacations") else { return nil }
        return .clarify("holidays_unknown", "Which days are holidays is not known here; name the dates.")
    }
}
