internal import CivilTime

/// Time zones: "UTC", "UTC+2", "Pacific time", "EST", "London time", "Asia/Tokyo".
///
/// Documented: schedule-language 5, point 10.
extension Reader {
    typealias ZoneFound = (identifier: String, next: Int)

    /// A zone at that place. `followsTime`: a time stands right before it, so that a mere place name means its clock.
    func zone(_ start: Int, followsTime: Bool) throws(Refusal) -> ZoneFound? {
        let isBracketed = isMark(start, "(")
        let place = skipping(isBracketed ? start + 1 : start, "in on")
        // "…, timezone America/Sao_Paulo", "9am US Eastern"
        var index = skipping(skipping(place, "the"), "timezone tz")
        if followsTime, word(index) == "us", ZoneNames.abbreviations[word(index + 1)] != nil { index += 1 }
        let found = try zoneCore(index, followsTime: followsTime, hasPreposition: place > start)
        return found.map { ($0.identifier, isMark($0.next, ")") && isBracketed ? $0.next + 1 : $0.next) }
    }

    private func zoneCore(_ index: Int, followsTime: Bool, hasPreposition: Bool) throws(Refusal) -> ZoneFound? {
        guard index < count else { return nil }
        if tokens[index].kind == .zoneName { return (tokens[index].text, afterZoneNoun(index + 1)) }
        if let found = offsetZone(index) ?? place(index, followsTime: followsTime) { return found }
        if let found = abbreviation(index, followsTime: followsTime || hasPreposition) { return found }
        if isUnknownZone(index, followsTime: followsTime) { throw .unknownZone }
        return nil
    }

    /// "Brazil time", "9am their time", "9am in Edmonton", "9am Europe/Londn", "6am central heating"; not "7pm story time".
    private func isUnknownZone(_ index: Int, followsTime: Bool) -> Bool {
        guard isWord(index), followsTime || word(index + 1) == "time", !isWord(index, Verbs.all) else { return false }
        let (isPlace, isName) = (isWord(index, ZoneNames.parts), tokens[index].isCapitalised)
        guard followsTime else { return isPlace && isName && endsPhrase(index + 2) }
        let noun = index + (isWord(index + 1, ZoneNames.parts) || isWord(index, "eastern central") ? 2 : 1)
        let isNamed = isPlace || isName && !endsPhrase(index) && !isMark(index - 1) || isWord(index, "their his her")
        return isNamed && [index + 1, noun].contains { afterZoneNoun($0) > $0 } || isWord(index, "central mountain")
            || isPlace && (isMark(index + 1, "/") || isName && word(index - 1) == "in" && endsPhrase(index + 1))
    }

    /// "UTC+2", "GMT-5", "UTC+05:30", "UTC"
    private func offsetZone(_ index: Int) -> ZoneFound? {
        guard isWord(index, "utc gmt z zulu") else { return nil }
        if word(index) == "z" { return tokens[index].isSpaced ? nil : ("UTC", index + 1) }
        let plain = number(index + 2).flatMap {
            tokens[index + 2].text.utf8.count == 4 ? $0 / 100 * 60 + $0 % 100 : $0 <= 14 ? $0 * 60 : nil
        }
        let offset = if case .clock(let clock)? = kind(index + 2), clock.hour <= 14 { clock.minuteOfDay } else { plain }
        guard isMark(index + 1, "+-"), let offset else { return ("UTC", afterZoneNoun(index + 1)) }
        return (ZoneNames.fixed(offsetMinutes: isMark(index + 1, "-") ? -offset : offset) ?? "?", index + 3)
    }

    private func abbreviation(_ index: Int, followsTime: Bool) -> ZoneFound? {
        guard let identifier = ZoneNames.abbreviations[word(index)] else { return nil }
        let next = afterZoneNoun(index + 1)
        // "at 12:30 Eat lunch", "at 6am central heating", "at 9am Central Africa Time"
        let (isName, isBare) = (tokens[index].isCapitalised, next == index + 1)
        if isBare, isWord(index, "eat art wet west"), !isName || !endsPhrase(next) { return nil }
        if isBare, isWord(index, "central mountain"), !isName, !endsPhrase(next), !isWord(next, Verbs.all) {
            return nil
        }
        if isBare, isWord(index, "central eastern"), afterZoneNoun(next + 1) > next + 1 { return nil }
        // "est" and "ct" are words too, and "HST remittance" is a tax: they need a time before or "time" behind them.
        let isAlone = index == 0 || isClockToken(index - 1) || endsPhrase(next)
        let isCapitals = isName && word(index).utf8.count <= 4 && word(index) != "zulu"
        return followsTime || !isBare || isCapitals && isAlone && index > 0 ? (identifier, next) : nil
    }

    /// "time", "standard time", "daylight time", "timezone" behind a zone.
    private func afterZoneNoun(_ start: Int) -> Int {
        let index = skipping(start, "standard daylight local summer winter mean city us")
        return isWord(index, "time timezone tz zone") ? skipping(index + 1, "zone") : start
    }

    /// "London time", "New York time"; a place alone only right behind a time: "9am Tokyo", "9am in Tokyo".
    private func place(_ index: Int, followsTime: Bool) -> ZoneFound? {
        for length in (1...3).reversed() where index + length <= count {
            let next = afterZoneNoun(index + length)
            // Not "at 9am india call", "at 6pm in German".
            let (isCapital, isIn) = (tokens[index].isCapitalised, word(index - 1) == "in")
            let isName = isWord(index, "irish german indian") ? isCapital && !isIn : isCapital || isIn || next == count
            guard next > index + length || followsTime && isName && endsPhrase(next) else { continue }
            let name = (index..<index + length).map(word).joined(separator: " ").replacing("'s", with: "")
            if let identifier = ZoneNames.place(name) { return (identifier, next) }
        }
        return nil
    }
}
