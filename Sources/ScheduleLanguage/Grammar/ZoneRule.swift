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
        // "…, timezone America/Sao_Paulo"
        let index = skipping(skipping(place, "the"), "timezone tz")
        let found = try zoneCore(index, followsTime: followsTime, hasPreposition: place > start)
        return found.map { ($0.identifier, isMark($0.next, ")") && isBracketed ? $0.next + 1 : $0.next) }
    }

    private func zoneCore(_ index: Int, followsTime: Bool, hasPreposition: Bool) throws(Refusal) -> ZoneFound? {
        guard index < count else { return nil }
        if followsTime, isWord(index, "their his her") && word(index + 1) == "time" {
            throw .clarify("unknown_zone", "Which time zone is that? Name a city or an IANA zone such as Asia/Tokyo.")
        }
        if tokens[index].kind == .zoneName { return (tokens[index].text, afterZoneNoun(index + 1)) }
        if let found = try offsetZone(index) { return found }
        if isWord(index + 1, "european"), let found = place(index, followsTime: followsTime) { return found }
        if let found = abbreviation(index, followsTime: followsTime || hasPreposition) { return found }
        return place(index, followsTime: followsTime)
    }

    /// "UTC+2", "GMT-5", "UTC+05:30", "UTC"
    private func offsetZone(_ index: Int) throws(Refusal) -> ZoneFound? {
        guard isWord(index, "utc gmt z zulu") else { return nil }
        if word(index) == "z" { return tokens[index].isSpaced ? nil : ("UTC", index + 1) }
        let plain = number(index + 2).flatMap {
            tokens[index + 2].text.utf8.count == 4 ? $0 / 100 * 60 + $0 % 100 : $0 <= 14 ? $0 * 60 : nil
        }
        let offset = if case .clock(let clock)? = kind(index + 2), clock.hour <= 14 { clock.minuteOfDay } else { plain }
        guard isMark(index + 1, "+-"), let offset else { return ("UTC", afterZoneNoun(index + 1)) }
        guard let identifier = ZoneNames.fixed(offsetMinutes: isMark(index + 1, "-") ? -offset : offset) else {
            throw .clarify("unknown_zone", "No zone is always that far from UTC; name a city or an IANA zone.")
        }
        return (identifier, index + 3)
    }

    private func abbreviation(_ index: Int, followsTime: Bool) -> ZoneFound? {
        guard let identifier = ZoneNames.abbreviations[word(index)] else { return nil }
        // "at 12:30 eat something"
        if isWord(index, Verbs.all), !tokens[index].isCapitalised { return nil }
        let next = afterZoneNoun(index + 1)
        // "est", "ct", "art", "eat" and "west" are words too: they need a time before them or "time" behind them.
        // "HST remittance" is a tax
        let isAlone = index == 0 || isClockToken(index - 1) || endsPhrase(next)
        let isCapitals = tokens[index].isCapitalised && word(index).utf8.count <= 4 && word(index) != "zulu"
        return followsTime || next > index + 1 || isCapitals && isAlone && index > 0 ? (identifier, next) : nil
    }

    /// "time", "standard time", "daylight time", "timezone" behind a zone.
    private func afterZoneNoun(_ start: Int) -> Int {
        let index = skipping(start, "standard daylight local summer winter")
        return isWord(index, "time timezone tz zone") ? skipping(index + 1, "zone") : start
    }

    /// "London time", "New York time"; a place alone only right behind a time: "9am Tokyo", "9am in Tokyo".
    private func place(_ index: Int, followsTime: Bool) -> ZoneFound? {
        for length in (1...3).reversed() where index + length <= count {
            let next = afterZoneNoun(index + length)
            guard next > index + length || followsTime && tokens[index].isCapitalised && endsPhrase(index + length)
            else { continue }
            let words = (index..<index + length).map { word($0) }
            guard !words.contains("") else { continue }
            var name = words.joined(separator: " ")
            if name.hasSuffix("'s") { name.removeLast(2) }
            if let identifier = ZoneNames.place(name) { return (identifier, next) }
        }
        return nil
    }
}
