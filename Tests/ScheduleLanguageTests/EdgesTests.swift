import CivilTime
import ScheduleLanguage
import Testing

/// Where what a sentence says when ends, and what it says to do begins.
@Suite struct EdgesTests {
    private func answer(_ prompt: String) throws -> ScheduleAnswer {
        let now = try #require(Instant(rfc3339: "2026-01-14T10:30:00Z"))
        return schedule(ScheduleRequest(prompt: prompt, now: now))
    }

    /// A word of time that no rule reads is asked back by name, and never becomes part of the subject.
    @Test(arguments: [
        ("every Friday at 9am during Ramadan", "during ramadan"),
        ("the night before every Monday at 9am", "night before"),
        ("every 2 hours in the first half of the day", "first half"),
        ("every Monday at 9am in the second half of May", "second half"),
        ("every day at 9am, otherwise at noon", "otherwise"),
        ("the first Monday of the semester at 9am", "semester"),
        ("send the plan every Monday at 9am in term time", "term time"),
        ("send the plan on the Friday closest to the 10th", "closest to"),
        ("send the plan every Monday at 9am rather than at 10am", "rather than"),
        ("send the plan every Monday at 9am, Sundays not counting", "not counting"),
        ("send the plan on Fridays at 4pm and if Friday is off on Thursday", "if friday is"),
    ])
    func leftoverTimeWordsNeedClarification(prompt: String, words: String) throws {
        guard case .refused(let refusal) = try answer(prompt) else {
            Issue.record("'\(prompt)' was answered")
            return
        }
        #expect(
            refusal.reason == "words_not_understood" && refusal.explanation.contains(words), "\(prompt): \(refusal)")
    }

    /// A word of time that touches a word of the thing belongs to it.
    @Test(arguments: [
        ("Call room 12 every Friday at 9am", "Call room 12"),
        ("Book a table for 4 tomorrow at 8pm", "Book a table for 4"),
        ("Every Sunday at 6pm plan the week", "Plan the week"),
        ("Send me the word of the day every morning at 8", "Send me the word of the day"),
        ("Pizza night every Saturday at 7pm", "Pizza night"),
        ("Remind me on Friday at 9am to check the last March invoices", "Check the last March invoices"),
    ])
    func timeLikeWordsInASubjectStayInIt(prompt: String, subject: String) throws {
        guard case .jobs(let jobs) = try answer(prompt) else {
            Issue.record("'\(prompt)': \(try answer(prompt))")
            return
        }
        #expect(jobs.map(\.subject) == [subject])
    }
}
