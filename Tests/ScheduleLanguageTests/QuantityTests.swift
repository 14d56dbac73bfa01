import CivilTime
import ScheduleLanguage
import Testing

/// A bare number that counts something is no time. The expected values are model-labelled.
@Suite struct QuantityTests {
    private func job(_ prompt: String) throws -> JobConfiguration {
        let now = try #require(Instant(rfc3339: "2026-01-01T08:00:00Z"))
        let answer = ClassifiedPrompt(ScheduleRequest(prompt: prompt, now: now)).answer
        let jobs: [JobConfiguration] = if case .jobs(let jobs)? = answer { jobs } else { [] }
        return try #require(jobs.first)
    }

    @Test(
        arguments: [
            "Send up to 10 emails", "Process up to 100 jobs", "Scale up to 10 workers", "Send between 5 and 10 emails",
            "Poll through 4 queues", "Send up to ten emails", "Send up to 2000 emails", "Retry up to 10 failed jobs",
            "Send up to 1 email", "Invite up to 7 staff", "Publish up to 6 high-priority posts",
            "Scale from 2 to 8 workers", "Send the digest to up to 10 customers",
        ], [("every hour", "0 * * * *"), ("every 5 minutes", "*/5 * * * *"), ("every day at 8am", "0 8 * * *")])
    func aQuantityStaysInTheSubject(task: String, schedule: (words: String, cron: String)) throws {
        let job = try job("Please \(task.lowercased()) \(schedule.words).")
        #expect(job.cronExpression == schedule.cron && job.subject == task && job.endDate == nil)
    }

    @Test(arguments: [
        ("Please check the queue every hour up to 5pm.", "0 * * * *", true),
        ("Please check the queue every hour up to 10.", "0 * * * *", true),
        ("Please check the queue every hour until 10 tonight.", "0 * * * *", true),
        ("Please check the queue every day up to 20 March.", "0 9 * * *", true),
        ("Please check the queue every hour between 9 and 5 weekdays.", "0 9-17 * * 1-5", false),
        ("Please check the queue every hour until 5 Mondays.", "0 0-17 * * 1", false),
        ("Please check the queue until 5 Athens time every hour.", "0 * * * *", true),
        ("Please send up to 10 emails every hour until 5.", "0 * * * *", true),
        ("Please run between 9 and 5 backups every hour.", "0 9-17 * * *", false),
        ("Remind me every hour until 5 stretches", "0 * * * *", true),
        ("Remind me between 8 and 20 meds every hour.", "0 8-20 * * *", false),
        ("Remind me every day at 8 vitamins", "0 8 * * *", false),
    ])
    func aBareHourStaysATime(prompt: String, cron: String, ends: Bool) throws {
        let job = try job(prompt)
        #expect(job.cronExpression == cron && (job.endDate != nil) == ends)
    }
}
