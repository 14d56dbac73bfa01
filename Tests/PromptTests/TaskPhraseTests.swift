import CivilTime
import ScheduleLanguage
import SeededTesting
import Testing

/// A time phrase that describes the task does not change the schedule. The sentences are model-written.
@Suite struct TaskPhraseTests {
    private static let schedules = [
        ("every day at 6am", "0 6 * * *"), ("every Monday at 9am", "0 9 * * 1"), ("every hour", "0 * * * *"),
        ("every 15 minutes", "*/15 * * * *"), ("on the 1st of every month at 8am", "0 8 1 * *"),
        ("at 5pm on weekdays", "0 17 * * 1-5"), ("daily at noon", "0 12 * * *"), ("every night at 2am", "0 2 * * *"),
        ("hourly", "0 * * * *"), ("each Friday at 4pm", "0 16 * * 5"),
    ]

    /// NOUN and ADJ stand for invented words, so that no word list can pass.
    private static let clearTasks = """
        close NOUNs ADJ for 14 days|delete NOUNs ADJed for 3 weeks|purge NOUN ADJed for 90 days
        flag any NOUN ADJ for 2 hours|escalate NOUNs ADJ in NOUN for more than 3 days|archive NOUNs older than 30 days
        warn NOUNs whose NOUN expires in 5 days|email NOUNs who have not ADJed in for 8 weeks|list NOUNs due tomorrow
        audit NOUNs ADJed before 2024|export NOUNs ADJed after March 1|archive the NOUNs from 2023
        warn me if over 3 NOUNs broke in the last 30 minutes|alert us if the NOUN has been ADJ for 10 minutes
        report NOUNs ADJed last week|summarize the NOUNs of the past 24 hours|renew NOUNs expiring within 30 days
        remind NOUNs with no NOUN for 60 days|list NOUNs that are ADJ until Friday|send the NOUN for tomorrow
        revoke NOUNs ADJed more than 6 months ago|notify NOUNs whose NOUN ends next week|count NOUNs ADJed yesterday
        email NOUNs who ADJed this week|check for NOUNs ADJ since January|remind me to chase NOUNs 30 days overdue
        list NOUNs ending in 3 days|bill NOUNs whose NOUN is today|delete the NOUNs that were ADJed in December
        send a list of NOUNs ADJing in the next 7 days|email last week's NOUNs|text NOUNs with a NOUN tomorrow
        print the NOUN for next week|send the NOUNs for March|flag NOUNs ADJ since 6am
        bill NOUNs on the annual plan|email the quarterly NOUNs|test the Friday NOUN|email the Friday 5pm NOUN
        review the June 5 NOUN|email NOUNs on the Friday NOUN|check the daily, weekly and monthly NOUNs
        text NOUNs with a NOUN at 10am tomorrow|check NOUNs from last Friday
        compile the NOUN for Q3 2025|export NOUNs from January 2026|review the NOUNs in 2025
        ping the NOUN unless the NOUN ADJed in the last hour|ping the NOUN unless the NOUN is ADJ
        ping the NOUN as long as the NOUN ADJed in the past 2 days|ping me except when the NOUN ADJed yesterday
        close NOUNs ADJ for 5 business days|archive NOUNs older than 10 working days
        """
    private static let unclearTasks = """
        archive NOUN ADJ for 14 days|close the NOUNs ADJ for 14 days|close NOUNs in NOUN for 3 days
        cancel NOUNs ADJed before 5pm|list NOUNs ADJed on weekends|email NOUNs who ADJed in until June
        count NOUNs ADJed between 9am and 5pm|list NOUNs due on Friday|send the NOUN for the next 7 days
        list NOUNs with NOUNs in April|list NOUNs on NOUN until April 10|delete NOUNs from January
        email NOUNs ADJed monthly|email NOUNs who ADJ annually|list the NOUNs at 10am tomorrow
        pay weekend NOUNs|email NOUNs with NOUNs for Saturday|confirm the NOUN at 3pm tomorrow
        prepare for the NOUN on June 5|check NOUNs for the NOUN in June|remind me of the NOUN at 10am tomorrow
        """

    /// The crons and end dates of the jobs, or the decision. It is Tuesday, 10 March 2026.
    private func reading(_ prompt: String) -> String {
        switch schedule(ScheduleRequest(prompt: prompt, now: Instant(seconds: 1_773_136_800))) {
        case .refused(let refusal): refusal.decision.rawValue
        case .jobs(let jobs):
            jobs.map { job in
                (job.cronExpression ?? "") + (job.endDate.map { " to \($0.prefix(10))" } ?? "")
            }.joined(separator: "; ")
        }
    }

    @Test(arguments: [true, false]) func anyTaskLeavesAnyScheduleAlone(isClear: Bool) {
        var generator = SeededGenerator(seed: 31)
        func invented() -> String {
            ["blor", "zim", "quav", "frun", "glep", "vosk"].shuffled(using: &generator).prefix(2).joined()
        }
        let patterns = (isClear ? Self.clearTasks : Self.unclearTasks).split(whereSeparator: "|\n".contains)
        let pairs = patterns.flatMap { pattern in Self.schedules.map { (pattern, $0) } }
        for (pattern, (words, cron)) in Sample.rows(pairs, oneIn: 10) {
            let task = pattern.replacing("NOUN", with: invented()).replacing("ADJ", with: invented())
            for prompt in ["\(task) \(words)", "\(words), \(task)", "\(words) \(task)"] {
                let found = reading(prompt)
                #expect(found == cron || !isClear && found == "clarify", "\(prompt): \(found)")
                if isClear { #expect(classify(prompt).decision == .allow, "\(prompt)") }
            }
        }
    }

    /// The word may mean "only" or "except", and the two schedules have no run in common.
    @Test(arguments: ["every day at 6am", "every hour", "every 15 minutes", "daily at noon"])
    func anUnknownWordBeforeDaysNeverSelectsThem(schedule: String) {
        for days in ["weekends", "Mondays", "on Fridays", "in August", "Mon-Wed"] {
            for joint in [" ", ", ", " and "] {
                let prompt = "\(schedule)\(joint)blorzim \(days)"
                #expect(reading(prompt) == "clarify", "\(prompt)")
            }
        }
    }

    @Test(arguments: [
        "unless it is Sunday", "provided it is a weekday", "if it is December", "unless today is the 1st",
        "if the build passed in the last hour and it is Monday", "unless yesterday was a holiday",
    ]) func aConditionOnTheCalendarIsNotDropped(condition: String) {
        for task in ["ping the team", "close tickets stale for 14 days"] {
            for prompt in [
                "\(task) \(condition) every day at 6am", "every day at 6am, \(task) \(condition)",
                "\(task) every day at 6am \(condition)",
            ] { #expect(reading(prompt) == "clarify", "\(prompt)") }
        }
    }

    @Test(arguments: [
        ("every day at 6am for 14 days", "0 6 * * * to 2026-03-24"),
        ("close stale tickets every day at 6am for 14 days", "0 6 * * * to 2026-03-24"),
        ("close tickets stale for 3 days every day at 6am for 14 days", "0 6 * * * to 2026-03-24"),
        ("every day at 6am take the pills for 14 days", "0 6 * * * to 2026-03-24"),
        ("every day at 6am, close tickets stale for 3 days until March 20", "0 6 * * * to 2026-03-20"),
        ("Members whose card expires in 5 days are billed every Monday", "reject"),
        ("water the plants tomorrow and also on saturday", "0 9 11 3 * to 2026-03-11; 0 9 14 3 * to 2026-03-14"),
        ("two tuesdays from now", "0 9 24 3 * to 2026-03-24"), ("two fridays from now", "0 9 20 3 * to 2026-03-20"),
        ("on Cup Final Saturday", "clarify"), ("every payday at 7pm", "clarify"),
        ("remind me every payday at 7pm to save", "clarify"), ("every payday at 7pm move money to savings", "clarify"),
        ("let the hens out 7 am, shut them in 8 pm, daily", "0 7,20 * * *"), ("5,20 of month 07:00", "0 7 5,20 * *"),
        ("begin of every quarter", "0 9 1 1,4,7,10 *"), ("every uneven hour", "0 1-23/2 * * *"),
        ("every hour at 10 and 40 minutes", "10,40 * * * *"), ("swim x 20 mins every Friday", "0 9 * * 5"),
        ("schedule the backup for 1, 3, and 5 o'clock PM every day", "0 13-17/2 * * *"),
        ("run once a week at midnight (24:00) on Sunday", "0 0 * * 0"), ("daily at 18:00 (6 o'clock)", "0 18 * * *"),
        ("every day at 9.30p.m. (at night)", "30 21 * * *"),
        ("every day at 2:30 (14:30)", "30 14 * * *"), ("every day at 9am (10am)", "clarify"),
        ("every day at midnight (00:00 UTC)", "0 0 * * *"), ("every day at 8am UTC (3am EST)", "0 8 * * *"),
        ("cancel orders unpaid for 2 days every hour", "0 * * * *"),
        ("stop closing tickets stale for 2 days every hour", "clarify"),
        ("every day at 6am, water the plants for 2 weeks", "0 6 * * * to 2026-03-24"),
        ("every day at 6am, close tickets that are stale, for 14 days", "clarify"),
        ("every day at 7:30am, text clients with appointments at 3pm", "clarify"),
        ("list guests arriving Friday, every Monday at 9am", "0 9 * * 1"),
        ("daily, let the hens out 7 am, shut them in 8 pm", "0 7,20 * * *"),
        ("remind me on cup final saturday to buy beer", "clarify"), ("remind me on payday at 7pm to save", "clarify"),
        ("every day at 7am, 15 minutes of yoga", "0 7 * * *"), ("every 60 minutes (1 hour)", "0 * * * *"),
        ("every weekday (Mon-Fri) at 9am", "0 9 * * 1-5"), ("monthly on 5 and 20 at 7am", "0 7 5,20 * *"),
        ("every odd hour at minute 30", "30 1-23/2 * * *"), ("every odd minute", "1-59/2 * * * *"),
        ("every even month on the 1st", "0 9 1 2-12/2 *"), ("every hour at 10 and 40", "10,40 * * * *"),
        ("every 30 minutes at :05 and :35", "5,35 * * * *"), ("every 30 minutes at :05 and :20", "clarify"),
        ("every 5 minutes with an offset of 2 minutes", "2-59/5 * * * *"), ("once in a day at 4 pm", "0 16 * * *"),
        ("at an interval of 20 minutes", "*/20 * * * *"), ("after every 10 minutes", "*/10 * * * *"),
        ("every 5 minutes all day", "*/5 * * * *"), ("every day of the year at noon", "0 12 * * *"),
        ("every day 2 times at 8am and 8pm", "0 8,20 * * *"), ("4th day next week", "clarify"),
        ("remind me tomorrow that the meeting moved from", "0 9 11 3 * to 2026-03-11"),
        ("2nd fri of feb 2027", "0 9 12 2 * to 2027-02-12"),
        ("3rd thursday this september", "0 9 17 9 * to 2026-09-17"),
        ("on Ash Wednesday at 7am", "clarify"), ("Super Bowl Sunday at 5pm", "clarify"),
        ("Dentist Friday at 3pm", "0 15 13 3 * to 2026-03-13"), ("Yoga Friday", "0 9 13 3 * to 2026-03-13"),
        ("Text the choir Blorzim Sunday at 8am", "clarify"), ("Call Anna Friday at 5pm", "0 17 13 3 * to 2026-03-13"),
        ("Standup Monday 9am", "0 9 16 3 * to 2026-03-16"), ("Taco Tuesday every week at 6pm", "0 18 * * 2"),
        ("every hour, remind me tomorrow to stretch", "0 * * * * to 2026-03-11"),
        ("check the server tomorrow every hour", "0 * * * * to 2026-03-11"),
        ("run the backup tomorrow and every Monday at 8am", "0 8 11 3 * to 2026-03-11; 0 8 * * 1"),
        ("text patients with a booking tomorrow at 10am, every Monday", "clarify"),
        ("every day at 6am run the backup until December 2025", "clarify"),
        ("daily at 6am ping me unless it ran in the last hour until May 1", "0 6 * * * to 2026-05-01"),
        ("send weekday reminders every hour", "clarify"), ("send the biweekly report each Friday", "clarify"),
        ("tell me which tickets are open, every day at 6am", "0 6 * * *"),
        ("tell me which jobs run every day", "reject"),
        ("invoice clients billed monthly every hour", "0 * * * *"), ("+2 hours", "0 12 10 3 * to 2026-03-10"),
    ]) func promptsGiveTheExpectedSchedule(prompt: String, expected: String) { #expect(reading(prompt) == expected) }

    @Test(arguments: [
        ("blorzim the quavs every day at 6am", Decision.allow), ("swim for 20 minutes every Friday", .allow),
        ("I want tickets stale for 14 days closed every day at 6am", .allow),
        ("Anna blorzims the quavs every day at 6am", .clarify), ("the quavs are blorzimmed every day at 6am", .reject),
    ]) func aRequestIsKnownByItsForm(prompt: String, decision: Decision) {
        #expect(classify(prompt).decision == decision)
    }
}
