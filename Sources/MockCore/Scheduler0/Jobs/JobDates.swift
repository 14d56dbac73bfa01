import CivilTime

/// Reads a job's startDate and endDate. The real server requires an offset, and reads `Z` as the job's time zone. It
/// stores `+00:00` as `Z`, so the next PUT moves such a date. Observed: observed 6 (R2, R3).
struct JobDates {
    let api: Scheduler0
    let zone: Zone
    /// The JSON pointer of the job.
    let place: String
    /// Nil if the dates do not come from a client of the API.
    let returned: ReturnedDates?

    func read(_ given: String?, _ name: String, isSent: Bool) throws -> WrittenDate? {
        guard let text = given.map(GoTime.normalized),
            let instant = try Fields.date(text, field: "Job.\(name)", in: zone)
        else { return nil }
        let pointer = "\(place)/\(name)"
        if Instant(rfc3339: text) == nil { try api.refuse(.datesNeedOffset, .dateWithoutOffset(text), at: pointer) }
        // Normalising loses the offset, so the zone's is assumed.
        let date = given.flatMap(WrittenDate.init) ?? WrittenDate(instant, in: zone)
        guard text.hasSuffix("Z"), zone.offsetSeconds(at: instant) != 0 else { return date }
        if isSent { return try isCopy(instant) ? date.converted(to: zone) : readZulu(date, at: pointer) }
        let advice = "Send \(name) again in the PUT, with the offset of the job's time zone: the stored date ends in Z."
        return api.advising(advice) { readZulu(date, at: pointer) }
    }

    /// The instant that the real server compares with the present. It differs from `date` if the mock only warns of a Z.
    func onRealServer(_ date: WrittenDate, sentAs text: String?) throws -> Instant {
        guard text?.hasSuffix("Z") == true, api.expects(.zuluDatesAreLocal),
            api.quirks.isDisjoint(with: [.zuluDatesAreLocal, .pastDatesRefused]), try !isCopy(date.instant)
        else { return date.instant }
        return date.readAsLocal(in: zone).instant
    }

    /// Whether a date may end in `Z` only because the client has copied it from one of the mock's responses.
    private func isCopy(_ instant: Instant) throws -> Bool {
        let quirks = [Quirk.zuluDatesAreLocal, .datesKeepOffset]
        guard quirks.allSatisfy(api.expects), api.quirks.isDisjoint(with: quirks) else { return false }
        return try returned?.haveOffsetOnRealServer(instant) ?? false
    }

    /// The text to store beside a date's instant. Without one, the date has the offset of the job's time zone.
    func storedText(of date: WrittenDate?) -> String? {
        guard let date else { return nil }
        // Lists are sorted by the text under this quirk.
        if !date.isPlain, api.meets(.datesKeepOffset) { return date.text }
        return date == WrittenDate(date.instant, in: zone) ? nil : date.text
    }

    private func readZulu(_ date: WrittenDate, at pointer: String) -> WrittenDate {
        let local = date.readAsLocal(in: zone)
        let message = "the real server reads \(date.instant) as local time: \(local.instant)"
        if local.instant != date.instant, api.meets(.zuluDatesAreLocal, at: pointer, message) {
            return local
        }
        // The real server moves a date only once, so a later PUT must not report it again.
        return api.quirks.contains(.datesKeepOffset) ? date : date.converted(to: zone)
    }

}
