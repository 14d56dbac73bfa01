import CivilTime
import ScheduleLanguage
import Testing

/// Four digits that can be a time or a number. The expected values are model-labelled.
@Suite struct BareDigitsTests {
    private func request(_ prompt: String) -> ScheduleRequest { ScheduleRequest(prompt: prompt, now: .epoch) }

    private func firstJob(_ answer: ScheduleAnswer?) throws -> JobConfiguration {
        let jobs: [JobConfiguration] = if case .jobs(let jobs)? = answer { jobs } else { [] }
        return try #require(jobs.first)
    }

    @Test(arguments: [
        ("Remind me to pay invoice 0042 tomorrow", "42 0 2 1 *", "0042"),
        ("Remind me to pay invoices 0042 and 0043 tomorrow", "42 0 2 1 *", "0042"),
        ("Standup 0900 tomorrow", "0 9 2 1 *", "0900"),
        ("Send the report 0900 daily", "0 9 * * *", "0900"),
        ("Send the report daily at 0200", "0 2 * * *", nil),
        ("Remind me tomorrow 0730", "30 7 2 1 *", nil),
        ("Send the report Mondays 1500", "0 15 * * 1", nil),
        ("Send the report 0900 hours daily", "0 9 * * *", nil),
        ("Send the report 0900 UTC daily", "0 9 * * *", nil),
        ("Remind me to pay invoice #0042 tomorrow at 3pm", "0 15 2 1 *", nil),
    ])
    func digitsAfterAWordOfTheTaskAreATimeWithANote(prompt: String, cron: String, digits: String?) throws {
        let job = try firstJob(schedule(request(prompt)))
        #expect(job.cronExpression == cron)
        let note = digits.map { "\($0) is assumed to be a time; write '#\($0)' for a number" }
        #expect(job.metadata.first { $0.key == "note" }?.value == note)
    }

    @Test(arguments: [
        ("Remind me to pay invoice 0042 tomorrow at 3pm", "0 15 2 1 *", "Pay invoice 0042"),
        ("Remind me to pay invoice 0042 tomorrow at 3", "0 15 2 1 *", "Pay invoice 0042"),
        ("Remind me to pay invoices 0042 and 0043 tomorrow at noon", "0 12 2 1 *", "Pay invoices 0042 and 0043"),
        ("Please pay invoice 0045 on March 3, 1970 at 3pm.", "0 15 3 3 *", "Pay invoice 0045"),
        ("Please sync store 0042 every Monday and Friday at 9am.", "0 9 * * 1,5", "Sync store 0042"),
        ("Please sync store 0130 every Monday at 0900.", "0 9 * * 1", "Sync store 0130"),
    ])
    func besideAnotherTimeTheyAreANumber(prompt: String, cron: String, subject: String) throws {
        for answer in [schedule(request(prompt)), ClassifiedPrompt(request(prompt)).answer] {
            let job = try firstJob(answer)
            #expect(job.cronExpression == cron && job.subject == subject)
        }
        #expect(readings(for: request(prompt)).count == 2)
    }

    @Test(arguments: [
        "Remind me at 0200 tomorrow at 3pm", "Please set alarm 0630 tomorrow for the flight at 9am.",
        "Please send the report 0900 every Monday, and every Friday at 5pm.",
        "Please run backup 0200 weekdays and Saturday at 6am.", "Please run backup 0900 today, tomorrow at 3pm.",
        "Please run backup 0200 daily except Sunday at 6am.", "Please run backup 0200 weekdays / Saturday at 6am.",
        "Please run backup 0200 Mon-Fri Sat 6am.", "Please run backup 0200 daily starting tomorrow at 3pm.",
        "Please run backup 0200 every day at 6pm too.", "Please feed the cat 0700 every day, evening at 6.",
        "Please run backup 0200 March 1, March 2 at 6am.", "Please run backup 0200 1970-03-01, 1970-03-02 at 6am.",
        "Please run backup 0200 the 1st, the 15th at 6am.",
    ])
    func otherPromptsWithTwoTimesStayRefused(prompt: String) {
        let reason: String? = if case .refused(let refusal) = schedule(request(prompt)) { refusal.reason } else { nil }
        #expect(reason == "two_times")
    }
}
