import CivilTime
import ScheduleLanguage
import Testing

/// Which half of the day an hour means, and on which day it falls. The expected values are model-labelled.
@Suite struct HourTests {
    /// The present is a time on Wednesday, 10 February 2027, in UTC.
    private func jobs(_ prompt: String, at time: String = "10:20", in zone: String = "UTC") throws -> [JobConfiguration]
    {
        let now = try #require(Instant(rfc3339: "2027-02-10T\(time):00Z"))
        let request = ScheduleRequest(prompt: prompt, zone: try #require(Zone(identifier: zone)), now: now)
        return if case .jobs(let jobs) = schedule(request) { jobs } else { [] }
    }

    /// A result has the cron expression, the day and time of the first and the last run, and whether there is a note.
    @Test(
        arguments: [
            ("remind me every day at 9", "10:20", "0 9 * * *, 11T09:00"),
            ("wake me up at 6:45", "10:20", "11T06:45"),
            ("run the backup every day at 3:15", "10:20", "15 3 * * *, 11T03:15"),
            ("every hour from 22:00 to 4:00", "10:20", "0 0-4,22,23 * * *, 10T22:00"),
            ("every hour from 18:00 to 8:00", "10:20", "0 0-8,18-23 * * *, 10T18:00, note"),
            ("every hour from 9:00 to 5:00", "10:20", "0 9-17 * * *, 10T11:00"),
            ("every hour from 10 to 2am", "10:20", "0 0-2,22,23 * * *, 10T22:00"),
            ("remind me every hour from 1:00 to 5:00", "10:20", "0 13-17 * * *, 10T13:00, note"),
            ("remind me to cook dinner at 6:30", "10:20", "10T18:30, note"),
            ("remind me to cook dinner at 6:30", "16:00", "10T18:30, note"),
            ("remind me to cook dinner at 5:30", "10:20", "10T17:30, note"),
            ("remind me to cook dinner every day at 7", "10:20", "0 7 * * *, 11T07:00, note"),
            ("remind me at 7:45", "19:10", "10T19:45, note"),
            ("remind me at 7:45", "10:20", "11T07:45, note"),
            ("remind me today at 7:45", "19:10", "10T19:45"),
            ("remind me every day at 4 and 8", "10:20", "0 16,20 * * *, 10T16:00, note"),
            ("coffee with Ines at 4:30, remind me 20 minutes before", "10:20", "10T16:10, note"),
            ("every 4 hours starting at 6pm", "10:20", "0 2-23/4 * * *, 10T18:00, note"),
            ("every hour starting at 9pm", "10:20", "0 * * * *, 10T21:00, note"),
            ("every hour starting at 6am", "22:20", "0 * * * *, 11T06:00, note"),
            ("every hour starting at 1am tonight", "22:20", "0 * * * *, 11T01:00"),
            ("every 4 hours on weekdays starting at 9am", "10:20", "0 9-23/4 * * 1-5, 10T13:00, note"),
            ("every hour until 2am", "22:20", "0 * * * *, 10T23:00, 11T02:00"),
            ("every hour until 2am tonight", "22:20", "0 * * * *, 10T23:00, 11T02:00"),
            ("every hour until 5:00", "10:20", "0 * * * *, 10T11:00, 10T17:00, note"),
            ("every hour until 9am", "10:20", "asks"),
            ("remind me every Friday night at 1am", "10:20", "0 1 * * 6, 13T01:00, note"),
            ("remind me tonight at 2am", "00:30", "10T02:00"),
            ("remind me to pack lunches school nights at 8pm", "10:20", "asks"),
            ("remind me to walk the dog nights at 8pm", "10:20", "0 20 * * *, 10T20:00"),
            ("every hour today from 9 to 5", "17:30", "asks"),
            ("remind me tonight at 3am CET", "23:30", "11T03:00"),
            ("remind me at 8 to eat breakfast", "19:20", "11T08:00, note"),
            ("remind me at 4 to buy a smoke alarm", "10:20", "10T16:00, note"),
            ("remind me every hour tomorrow until 6:00", "10:20", "0 0-6 * * *, 11T00:00, 11T06:00, note"),
            ("remind me every hour tomorrow until 6", "10:20", "0 0-18 * * *, 11T00:00, 11T18:00, note"),
            ("remind me every hour tomorrow until 3:00", "10:20", "0 0-15 * * *, 11T00:00, 11T15:00, note"),
            ("run the backup every hour until 5:00 tomorrow", "19:20", "0 * * * *, 10T20:00, 11T05:00, note"),
            ("every hour on weekdays until 2am", "10:20", "0 0-2 * * 1-5, 11T00:00, note"),
            ("every hour on weeknights from 7 to 9", "10:20", "0 19-21 * * 1-5, 10T19:00"),
            ("daily at 9am Feb 20-Mar 5", "10:20", "0 9 * * *, 20T09:00, 05T09:00"),
            ("check overnight orders every hour from 9 to 5", "10:20", "0 9-17 * * *, 10T11:00"),
            ("every hour overnight from 11 to 5", "10:20", "asks"),
            ("every hour today from 9 to 11", "12:30", "0 21-23 * * *, 10T21:00, 10T23:00, note"),
            ("every hour today until 3am", "00:30", "0 0-3 * * *, 10T01:00, 10T03:00"),
            ("every hour from Friday 9pm until 2am", "10:20", "0 0-2,21-23 * * *, 12T21:00, note"),
            ("I need to be woken at 5 tomorrow", "10:20", "11T05:00"),
            ("set an alarm to fetch the children at 5", "10:20", "11T05:00, note"),
            ("every hour on the 25 of every month", "10:20", "0 * 25 * *, 25T00:00"),
            ("send a reminder every Monday at 6:00", "10:20", "0 6 * * 1, 15T06:00, note"),
            ("remind me to take my morning pills at 6:30", "10:20", "11T06:30"),
            ("remind me to make the bed at 6:30", "10:20", "11T06:30, note"),
            ("remind me every hour from 6:00 to 9:00", "10:20", "0 6-9 * * *, 11T06:00, note"),
            ("flight tomorrow at 6:10, remind me 30 minutes before", "10:20", "11T05:40, note"),
            ("remind me every day at 9:00 and 7:00", "10:20", "0 7,9 * * *, 11T07:00, note"),
            ("every hour from 18:00 to 8", "10:20", "0 18-20 * * *, 10T18:00, note"),
            ("check it every hour overnight from 1:00 to 5:00", "10:20", "0 1-5 * * *, 11T01:00"),
            ("every hour between 22:00 and 6:00 on weekdays", "10:20", "0 0-6,22,23 * * 1-5, 10T22:00, note"),
            ("every hour from 10pm to 2am on Fridays and Saturdays", "10:20", "asks"),
            ("every hour until midnight except on Sundays", "10:20", "0 * * * 1-6, 10T11:00"),
            ("every 5 hours starting tomorrow at 22:00", "10:20", "0 3,8,13,18,22 * * *, 11T22:00, note"),
            ("every hour from 8am until Wednesday", "20:20", "0 * * * *, 10T21:00, 10T23:00, note"),
            ("every 8 hours until 5", "00:00", "0 */8 * * *, 10T08:00, 10T16:00, note"),
            ("every hour until 5", "00:00", "0 * * * *, 10T01:00, 10T05:00, note"),
            ("every day at 9am until 2027-02-13 00:00", "10:20", "0 9 * * *, 11T09:00, 12T09:00"),
            ("every day at 9am until Friday at 24:00", "10:20", "0 9 * * *, 11T09:00, 12T09:00"),
            ("every day at 9am until Friday at midnight", "10:20", "0 9 * * *, 11T09:00, 12T09:00"),
            ("every hour until 00:00 today", "10:20", "0 * * * *, 10T11:00, 11T00:00, note"),
            ("every hour today between 00:00 and 18:00", "10:20", "0 0-18 * * *, 10T11:00, 10T18:00"),
            ("every hour today from midnight to 6pm", "10:20", "0 0-18 * * *, 10T11:00, 10T18:00"),
            ("every hour tonight from 00:00 to 03:00", "10:20", "0 0-3 * * *, 11T00:00, 11T03:00"),
            ("send the report every day at 3:00 UTC", "10:20", "0 3 * * *, 11T03:00"),
            ("send the report today at 3:00 UTC", "10:20", "10T15:00"),
            ("call Ann every day at 3:00 GMT", "10:20", "0 15 * * *, 10T15:00, note"),
            ("remind me every hour from 1:00 to 5:00 UTC", "10:20", "0 1-5 * * *, 11T01:00"),
            ("remind me every hour from 9:00 to 5:00 UTC", "10:20", "0 9-17 * * *, 10T11:00"),
            ("remind me every hour until 9:00 UTC", "10:20", "0 * * * *, 10T11:00, 10T21:00, note"),
            ("remind me hourly from 9am to 5pm UTC except at 1:00", "10:20", "0 9-12,14-17 * * *, 10T11:00, note"),
            ("delete expired sessions daily at 3:30", "10:20", "30 3 * * *, 11T03:30, note"),
            ("clean up old logs daily at 2:00", "10:20", "0 2 * * *, 11T02:00, note"),
            ("clean up old logs daily at 2", "10:20", "0 14 * * *, 10T14:00, note"),
            ("clean up the kitchen daily at 2:00", "10:20", "0 14 * * *, 10T14:00, note"),
            ("remove expired food daily at 2:00", "10:20", "0 14 * * *, 10T14:00, note"),
            ("call the database team daily at 3:30", "10:20", "30 15 * * *, 10T15:30, note"),
            ("remind me to delete old files daily at 3:30", "10:20", "30 15 * * *, 10T15:30, note"),
            ("remind me at 8", "19:10", "10T20:00, note"),
            ("every 8 hours starting at 2pm this week", "10:20", "0 6-23/8 * * *, 10T14:00, 14T22:00, note"),
            ("every 8 hours next week starting at 2pm", "10:20", "0 6-23/8 * * *, 15T14:00, 21T22:00"),
            ("every 5 hours starting at 2pm for 2 days", "10:20", "0 0,5,10,14,19 * * *, 10T14:00, 12T10:00, note"),
            ("plan date nights every Sunday at 5pm", "10:20", "0 17 * * 0, 14T17:00"),
            ("clean the sessions table tomorrow at 3:00", "10:20", "11T03:00, note"),
            ("clean the table tomorrow at 3:00", "10:20", "11T15:00, note"),
            ("delete records older than 90 days every day at 3:00", "10:20", "0 3 * * *, 11T03:00, note"),
            ("update the search index tomorrow at 3:00", "10:20", "11T03:00, note"),
            ("update the mileage log tomorrow at 3:00", "10:20", "11T15:00, note"),
            ("update the customer database tomorrow at 3:00", "10:20", "11T15:00, note"),
            ("clean up the old paper files tomorrow at 3:00", "10:20", "11T15:00, note"),
            ("delete old photos tomorrow at 3:00", "10:20", "11T15:00, note"),
            ("shut down the servers tomorrow at 5:30", "10:20", "11T17:30, note"),
            ("take the database exam tomorrow at 4:00", "10:20", "11T16:00, note"),
            ("update the database with Maria tomorrow at 4:00", "10:20", "11T16:00, note"),
            ("remove old logs from the garden tomorrow at 4:00", "10:20", "11T16:00, note"),
            ("remove old rows from the database tomorrow at 4:00", "10:20", "11T04:00, note"),
            ("dinner on Friday at 8", "10:20", "12T20:00, note"),
            ("remind me to defrost the dinner on Friday at 8", "10:20", "12T08:00, note"),
            ("every day at lunchtime, at 12:30", "10:20", "30 12 * * *, 10T12:30"),
            ("Remind me to ring 020 0315 tomorrow", "10:20", "11T09:00, note"),
            ("Send the digest every day, Peru time, at 7am", "10:20", "asks"),
            ("Send the digest every day, Leeds time, at 7am", "10:20", "asks"),
            ("start dinner tomorrow at 6:30", "10:20", "11T18:30, note"),
            ("check it hourly on weeknights from 00:00 to 6:00", "10:20", "0 0-6 * * 1-5, 11T00:00, note"),
            (
                "drink water every 2 hours starting at 9am this week", "10:20",
                "0 9-23/2 * * *, 10T11:00, 14T23:00, note"
            ),
            ("plan date nights every Sunday at 2:00", "10:20", "0 14 * * 0, 14T14:00, note"),
        ] as [(String, String, String)])
    func theRunsOfAPrompt(prompt: String, time: String, expected: String) throws {
        let results = try jobs(prompt, at: time).map { job in
            let dates = [job.nextRunAt, job.endDate].map { $0.map { String($0.dropFirst(8).prefix(8)) } }
            let runs = job.recurrence == .none ? [dates[0]] : [job.cronExpression] + dates
            return (runs + [job.metadata.isEmpty ? nil : "note"]).compactMap(\.self).joined(separator: ", ")
        }
        #expect(results == (expected == "asks" ? [] : [expected]))
    }

    @Test(arguments: [
        ("from December 1 to March 20", "the range is assumed to have begun on 2026-12-01"),
        ("from December 1 to March 1", "the start is assumed to be on 2027-12-01"),
    ])
    func theYearOfARangeThatHasBegunIsNoted(range: String, note: String) throws {
        #expect(try jobs("every day at 9am \(range)").first?.metadata.map(\.value) == [note])
    }

    @Test(arguments: [
        ("MST", "America/Phoenix", "America/Phoenix"), ("IST", "Europe/Dublin", "Europe/Dublin"),
        ("CST", "Asia/Shanghai", "Asia/Shanghai"), ("MST", "America/Chicago", "America/Denver"),
        ("GMT", "Europe/London", "UTC"), ("US CST", "Asia/Shanghai", "America/Chicago"),
        ("U.S. CST", "Asia/Shanghai", "America/Chicago"), ("PST in the US", "Asia/Manila", "America/Los_Angeles"),
        ("CST (United States)", "Asia/Shanghai", "America/Chicago"),
        ("MST remind us to water", "America/Phoenix", "America/Phoenix"),
    ])
    func anAbbreviationIsThatOfTheRequestsZone(name: String, zone: String, expected: String) throws {
        #expect(try jobs("every day at 9am \(name)", in: zone).first?.timezone == expected)
    }

    @Test(arguments: [("submit timesheets every Friday by 4pm", "Submit timesheets"), ("stop by at 4pm", "Stop by")])
    func byBelongsToItsTime(task: String, subject: String) throws {
        #expect(try jobs("remind us to \(task)").first?.subject == subject)
    }
}
