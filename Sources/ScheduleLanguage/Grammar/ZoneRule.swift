internal import CivilTime

/// Time zones: "UTC", "UTC+2", "Pacific time", "EST", "London time", "Asia/Tokyo".
///
/// Documented: schedule-language 5, point 10.
extension Reader {
    typealias ZoneFound = (identifier: String, next: Int)

    /// Parses a time zone. `followsTime` is true directly after a time, where a bare place name counts as a zone.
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
        if case .offset(let minutes) = tokens[index].kind { return (try fixedZone(minutes), afterZoneNoun(index + 1)) }
        if let found = try offsetZone(index) { return found }
        let isExpected = followsTime || hasPreposition
        if let found = place(index, followsTime: followsTime) ?? abbreviation(index, isExpected: isExpected) {
            return (found.identifier, afterRegion(of: found))
        }
        if isUnknownZone(index, followsTime: followsTime) { throw .unknownZone }
        return nil
    }

    /// "time", "standard time", "daylight time", "timezone" after a zone.
    private func afterZoneNoun(_ start: Int) -> Int {
        let index = skipping(start, "standard daylight local summer winter mean city us")
        return isWord(index, "time timezone tz zone") ? skipping(index + 1, "zone") : start
    }

    private func isZoneNoun(_ index: Int) -> Bool { afterZoneNoun(index) > index }

    // MARK: Offsets

    /// "UTC+2", "GMT-5", "UTC+05:30", "UTC"
    private func offsetZone(_ index: Int) throws(Refusal) -> ZoneFound? {
        guard isWord(index, "utc gmt z zulu") else { return nil }
        if word(index) == "z" { return tokens[index].isSpaced ? nil : ("UTC", index + 1) }
        guard isMark(index + 1, "+-"), let minutes = offsetMinutes(index + 2) else {
            return ("UTC", afterZoneNoun(index + 1))
        }
        return (try fixedZone(isMark(index + 1, "-") ? -minutes : minutes), index + 3)
    }

    /// "2", "05:30", "0530"
    private func offsetMinutes(_ index: Int) -> Int? {
        if case .clock(let clock)? = kind(index), clock.hour <= 14 { return clock.minuteOfDay }
        guard let value = number(index) else { return nil }
        if tokens[index].text.utf8.count == 4 { return value / 100 * 60 + value % 100 }
        return value <= 14 ? value * 60 : nil
    }

    private func fixedZone(_ offsetMinutes: Int) throws(Refusal) -> String {
        guard let identifier = ZoneNames.fixed(offsetMinutes: offsetMinutes) else { throw .unknownZone }
        return identifier
    }

    // MARK: Abbreviations

    /// `isExpected` is true after a time or a preposition.
    private func abbreviation(_ index: Int, isExpected: Bool) -> ZoneFound? {
        guard let usual = ZoneNames.abbreviations[word(index)] else { return nil }
        let identifier = ownZones[word(index)].flatMap { isBesidePlace(index) ? nil : $0 } ?? usual
        if isZoneNoun(index + 1) { return (identifier, afterZoneNoun(index + 1)) }
        guard !beginsOtherPhrase(index), isExpected || standsAlone(index) else { return nil }
        return (identifier, index + 1)
    }

    /// "US CST", "IST (India)", "CST in Chicago": the abbreviation is that of another place than the request's.
    private func isBesidePlace(_ index: Int) -> Bool {
        let places = (index - 1...index + 2).compactMap { ZoneNames.place(word($0)) }
        let isAmerican = (index - 2..<index + 5).clamped(to: tokens.indices).contains {
            isWord($0, "usa america american states") || tokens[$0].text.lowercased().hasPrefix("u.s")
                || word($0) == "us" && (abs($0 - index) == 1 || tokens[$0].isCapitalised)
        }
        return isAmerican || places.contains { $0 != ownZones[word(index)] }
    }

    /// "at 12:30 *Eat* lunch", "at 6am *central* heating", "at 9am *Central* Africa Time"
    private func beginsOtherPhrase(_ index: Int) -> Bool {
        let isName = tokens[index].isCapitalised
        if isWord(index, "eat art wet west") { return !isName || !endsPhrase(index + 1) }
        if isWord(index, "central eastern"), isWord(index + 1), isZoneNoun(index + 2) { return true }
        guard isWord(index, "central mountain"), !isName else { return false }
        return !endsPhrase(index + 1) && !isWord(index + 1, Verbs.all)
    }

    /// Whether an abbreviation is a zone without other context. "est" and "ct" have other meanings, and "HST
    /// remittance" is a tax.
    private func standsAlone(_ index: Int) -> Bool {
        guard index > 0, tokens[index].isCapitalised, word(index).utf8.count <= 4 else { return false }
        return isClockToken(index - 1) || endsPhrase(index + 1)
    }

    // MARK: Places

    /// "London time", "New York time"; a place alone only directly after a time: "9am Tokyo", "9am in Tokyo".
    private func place(_ index: Int, followsTime: Bool) -> ZoneFound? {
        for end in (index + 1...index + 3).reversed() where end <= count {
            let isAlone = followsTime && endsPhrase(end) && isWrittenAsPlace(index..<end)
            guard isAlone || isZoneNoun(end) else { continue }
            let name = (index..<end).map(word).joined(separator: " ").replacing("'s", with: "")
            if let identifier = ZoneNames.place(name) { return (identifier, afterZoneNoun(end)) }
        }
        return nil
    }

    /// Whether the words are written as a place name, unlike those in "at 9am india call" and "at 6pm in German".
    private func isWrittenAsPlace(_ words: Range<Int>) -> Bool {
        let (isCapitalised, followsIn) = (tokens[words.lowerBound].isCapitalised, word(words.lowerBound - 1) == "in")
        if isWord(words.lowerBound, "irish german indian") { return isCapitalised && !followsIn }
        return isCapitalised || followsIn || words.upperBound == count
    }

    /// Returns the position after "Sydney*, Australia time*" or "Perth *(Western Australia time)*". Not "London, Canada
    /// time".
    private func afterRegion(of found: ZoneFound) -> Int {
        guard isMark(found.next, ",(-"), isWord(found.next + 1) else { return found.next }
        let region = isWord(found.next + 1, "western south") ? found.next + 2 : found.next + 1
        guard isZoneNoun(region + 1), ZoneNames.region(word(region), has: found.identifier) else { return found.next }
        let next = afterZoneNoun(region + 1)
        return isMark(found.next, "(") && isMark(next, ")") ? next + 1 : next
    }

    // MARK: Unknown zones

    /// Words that look like a zone but name none that is known.
    private func isUnknownZone(_ index: Int, followsTime: Bool) -> Bool {
        guard isWord(index), followsTime || word(index + 1) == "time", !isWord(index, Verbs.all) else { return false }
        let isPlace = isWord(index, ZoneNames.parts)
        let isPlaceName = isPlace && tokens[index].isCapitalised
        // "every day Brazil time at 9am"
        guard followsTime else {
            let isCountry = tokens[index].isCapitalised && index > 0 && ZoneNames.isCountry(word(index))
            // "every day, Leeds time, at 7am"
            let isSetOff = isMark(index - 1, ",") && isMark(index + 2, ",") && tokens[index].isCapitalised
            return (isPlaceName || isCountry || isSetOff && !isActivity(index)) && endsPhrase(index + 2)
        }
        // "6am central heating"
        if isWord(index, "central mountain") { return true }
        // "9am Europe/Londn"
        if isPlace, isMark(index + 1, "/") { return true }
        // "9am in Edmonton"
        if isPlaceName, word(index - 1) == "in", endsPhrase(index + 1) { return true }
        guard precedesZoneNoun(index) else { return false }
        // "9am brazil time", "9am their time"
        if isPlace || isWord(index, "their his her") { return true }
        return isProperName(index) && !isActivity(index)
    }

    /// "*Brazil* time", "*Australian Eastern* time"
    private func precedesZoneNoun(_ index: Int) -> Bool {
        let mayHaveTwoWords = isWord(index + 1, ZoneNames.parts) || word(index) == "eastern"
        return isZoneNoun(index + 1) || mayHaveTwoWords && isZoneNoun(index + 2)
    }

    private func isProperName(_ index: Int) -> Bool {
        tokens[index].isCapitalised && !endsPhrase(index) && !isMark(index - 1)
    }

    /// "7pm *Story time*" is the task, because the prompt has no other. In "run the backup at 9am *Leeds time*" and
    /// "9am *Kenya time*" the same form is a zone.
    private func isActivity(_ index: Int) -> Bool {
        guard word(index + 1) == "time", !ZoneNames.isCountryOrState(word(index)) else { return false }
        let next = isMark(index + 2) ? index + 3 : index + 2
        let isOrderNext = isWord(next, Verbs.all) && next + 1 < count
        return !isOrderNext && word(next) != "to" && !hasTask(before: index)
    }
}
