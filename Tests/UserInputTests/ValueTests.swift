import CivilTime
import Scheduler0MockUserInput
import Testing

struct ValueTests {
    @Test(arguments: [
        "2026-01-02", "2026-01-02T00:00", "2026-01-02 00:00:00", "2026-01-02 01:00:00+01:00", "2026-01-02T00:00Z",
        "2026-01-02T05:30:00+0530", "2026-01-01 19:00:00.000000-05", "2026-01-02 01:00:00 +0100",
        "2026-01-02 00:00 UTC",
    ])
    func commonDateFormatsAreRead(_ text: String) { #expect(Instant(input: text)?.rfc3339() == "2026-01-02T00:00:00Z") }

    @Test(arguments: ["", "01/02/2026", "2026-02-30", "2026-01-02T", "2026-01-02 09:00 EST", "2026-01-02 09:00 PM"])
    func invalidDatesAreRejected(_ text: String) { #expect(Instant(input: text) == nil) }

    @Test(arguments: ["7d", "1w", "P7D", "168h", "6d23h60m", "6.5d 12h", "604800000ms"])
    func commonDurationFormatsAreRead(_ text: String) { #expect(Span(input: text) == .days(7)) }

    @Test(arguments: ["", "7", "d", "-1h", "1h-1m", "1h0", "1M", "P1M", "1y", "99999999999d99999999999d"])
    func invalidDurationsAreRejected(_ text: String) { #expect(Span(input: text) == nil) }

    @Test(arguments: [
        ("1mo", 1, Span.zero), ("2months", 2, .zero), ("1y6mo", 18, .zero), ("1y 1month 2d", 13, .days(2)),
        ("1y5m", 12, .minutes(5)), ("5m", 0, .minutes(5)), ("P7D", 0, .days(7)),
    ])
    func anAdvanceMayHaveYearsAndMonths(_ text: String, months: Int, rest: Span) {
        let span = CalendarSpan(input: text)
        #expect(span?.months == months && span?.rest == rest)
    }

    @Test(arguments: ["", "mo", "1.5y", "-1mo", "6mo1y", "1d1mo", "1mo1mo", "1y1", "10001y", "99999999999mo", "P1M"])
    func invalidCalendarDurationsAreRejected(_ text: String) { #expect(CalendarSpan(input: text) == nil) }

    @Test(arguments: ["", "/", "/api/v1", "/api/v1/"])
    func baseURLsAreNormalised(_ suffix: String) throws {
        #expect(try BaseURL("HTTP://me:hush@Host:7070/worlds/A" + suffix).root == "http://host:7070/worlds/A")
        #expect(try BaseURL("https://[::1]" + suffix).api == "https://[::1]/api/v1")
    }

    @Test(arguments: [
        "staging.example", "localhost:7070", "ftp://me:hush@h", "http://", "http://h:0", "http://h?k=hush",
    ])
    func anInvalidBaseURLIsRejectedWithoutShowingSecrets(_ text: String) throws {
        let error = try #require(throws: InputError.self) { try BaseURL(text) }
        #expect(error.reason.contains("such as http://") && !error.reason.contains("hush"))
    }
}
