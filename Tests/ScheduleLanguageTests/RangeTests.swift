import CivilTime
import ScheduleLanguage
import Testing

/// A start and an end that depend on each other, asked for on Thursday, 31 December 2026 at 10:00.
@Suite struct RangeTests {
    private func runs(_ phrase: String) throws -> String {
        let now = try #require(Instant(rfc3339: "2026-12-31T10:00:00Z"))
        let request = ScheduleRequest(prompt: "Remind me to stretch \(phrase)", now: now)
        switch schedule(request) {
        case .refused(let refusal): return refusal.reason
        case .jobs(let jobs):
            return jobs.flatMap { [$0.nextRunAt, $0.endDate] }.map { $0?.prefix(16) ?? "never" }.joined(separator: " ")
        }
    }

    @Test(arguments: [
        ("every 30 minutes starting at 8pm tonight until 11pm", "2026-12-31T20:00 2026-12-31T23:00"),
        ("every hour starting at 10pm tonight until 2am", "2026-12-31T22:00 2027-01-01T02:00"),
        ("every hour starting tomorrow at 9am until 5pm", "2027-01-01T09:00 2027-01-01T17:00"),
        ("every hour tonight from 10pm until 2am", "2026-12-31T22:00 2027-01-01T02:00"),
        ("every hour on January 5 between 10pm and 2am", "2027-01-05T22:00 2027-01-06T02:00"),
        ("every hour from 10pm to 2am", "2026-12-31T22:00 never"),
        ("every 30 minutes starting at 8pm tonight until 11", "2026-12-31T20:00 2026-12-31T23:00"),
        ("every hour starting at 10pm tonight until 2", "2026-12-31T22:00 2027-01-01T02:00"),
        ("every hour on weekdays starting Monday at 9am until 5pm", "ambiguous_end"),
        ("every hour starting at 8pm until 2am tomorrow", "2026-12-31T20:00 2027-01-01T02:00"),
        ("every hour between 9am and 5pm until 3pm", "two_bounds"),
        ("every day at 9am until Friday, until January 9", "two_bounds"),
        ("every day at 8pm before June", "ambiguous_end"),
        ("every day at 8pm, ending before June 2027", "ambiguous_end"),
        ("every day at 8pm before the summer", "ambiguous_end"),
        ("every day at 8pm before June arrives", "2026-12-31T20:00 never"),
        ("every day at 8pm before June 1", "2026-12-31T20:00 2027-05-31T20:00"),
        ("every hour on Friday nights from 10pm until 2am", "ambiguous_end"),
        ("every hour on weeknights from 10pm to 2am", "ambiguous_end"),
        ("every hour on Friday nights from 8pm to 11pm", "2027-01-01T20:00 never"),
        (
            "every hour on Fridays from 10pm to 11:59pm and every hour on Saturdays from 12am to 2am",
            "2027-01-01T22:00 never 2027-01-02T00:00 never"
        ),
        ("every day at 8pm starting June 1, 12 times", "2027-06-01T20:00 2027-06-12T20:00"),
        ("every hour on Friday evenings from 8pm to midnight", "2027-01-01T20:00 never"),
        ("every hour on Fridays from 10pm to 2am", "ambiguous_end"),
        ("every hour between 10pm and 2am from January 5 to January 7", "2027-01-05T22:00 2027-01-08T02:00"),
        ("every day at 8pm before March, 100 times", "2026-12-31T20:00 2027-02-28T20:00"),
        ("every day at 8pm before the fall, 100 times", "2026-12-31T20:00 2027-04-09T20:00"),
        ("every 3 hours on Friday nights from 8pm to 1am", "2027-01-01T20:00 never"),
        ("every year on March 15 at 9am, before April", "2027-03-15T09:00 never"),
        ("every day in March at 9am before April", "2027-03-01T09:00 never"),
        ("every Monday at 9am for 3 weeks before June", "2027-01-04T09:00 2027-01-18T09:00"),
        ("every hour on the 15 March until June", "2027-03-01T00:15 never"),
        ("every hour on the 30 March, April and May", "2027-03-01T00:30 never"),
        ("every hour on the 45 June and July", "2027-06-01T00:45 never"),
        ("on New Year's Eve at midnight", "2027-01-01T00:00 2027-01-01T00:00"),
        ("on Thursday night at 1am", "2027-01-01T01:00 2027-01-01T01:00"),
        ("on New Year's Eve at 8am", "2027-12-31T08:00 2027-12-31T08:00"),
        ("every day from December 28 to January 3 at 8pm", "2026-12-31T20:00 2027-01-03T20:00"),
        ("every day at 8pm starting December 28 for 2 weeks", "2026-12-31T20:00 2027-01-10T20:00"),
        ("every day December 28-31 at 8pm", "2026-12-31T20:00 2026-12-31T20:00"),
        ("every day from December 28 to December 31 at 8am", "2027-12-28T08:00 2027-12-31T08:00"),
        ("every day at 8pm from January 10 to January 5", "2027-01-10T20:00 2028-01-05T20:00"),
        ("every day at 8pm starting April 1 until March 31", "2027-04-01T20:00 2028-03-31T20:00"),
        ("every day at 8pm starting March 1 for 11 months", "2027-03-01T20:00 2028-01-31T20:00"),
        ("every day at 8pm starting next September 1 until June 30", "2027-09-01T20:00 2028-06-30T20:00"),
        ("every day at 8pm from April 1 to January 31", "2026-12-31T20:00 2027-01-31T20:00"),
        ("every day at 8pm from September 1 to January 15", "2027-09-01T20:00 2028-01-15T20:00"),
        ("every hour on 25 May", "2027-05-25T00:00 2027-05-25T23:00"),
        ("every hour on the 25 of May", "2027-05-25T00:00 2027-05-25T23:00"),
        ("every hour on 15 and 30 March through June", "2027-03-01T00:15 never"),
        ("every 6 hours on 25 October every year", "2027-10-25T00:00 never"),
        ("every day at 8pm starting September 1 until June 30", "2027-09-01T20:00 2028-06-30T20:00"),
        ("every day at 8pm starting August 1 for 6 months", "2027-08-01T20:00 2028-01-31T20:00"),
        ("every day at 8pm from September 1 until next June 30", "2027-09-01T20:00 2028-06-30T20:00"),
        ("every day at 8pm from April 1 through 2028", "2027-04-01T20:00 2028-12-31T20:00"),
        ("every day at 8pm through next month", "2026-12-31T20:00 2027-01-31T20:00"),
        ("every day at 8pm through next week", "2026-12-31T20:00 2027-01-10T20:00"),
        ("every day at 8pm from March 15 through June", "2027-03-15T20:00 2027-06-30T20:00"),
    ])
    func theFirstAndTheLastRun(phrase: String, expected: String) throws { #expect(try runs(phrase) == expected) }

    @Test(arguments: [
        ("0 0 1 1 *", "at 00:00 on 1 January every year"),
        ("0 9 1,15 1,7 *", "at 09:00 on the 1st and 15th of January and July every year"),
        ("0 0 1 * *", "at 00:00 on the 1st of every month"),
    ])
    func theDaysOfNamedMonthsAreDescribedAsDates(spec: String, words: String) { #expect(describe(spec) == words) }
}
