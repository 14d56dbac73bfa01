import CivilTime
import Foundation
import ScheduleLanguage
import SeededTesting
import Testing

/// The cases of `Fixtures/prompts`: each answer is compared by its next fifty runs.
@Suite struct PromptFixtureTests {
    /// Every case with its answer. Reading 10,000 sentences takes most of the time, so the tests share that.
    static let judges = Result {
        Sample.rows(try PromptCase.all(), oneIn: 10, test: "Fixtures/prompts").map(Judge.init)
    }

    @Test func everyCaseIsAnsweredRight() throws {
        for judge in try Self.judges.get() {
            #expect(judge.verdict == .right, "\(judge.row.testDescription) [\(judge.row.category)]")
        }
    }

    @Test func thereAreCasesOfAllCategories() throws {
        let cases = try PromptCase.all()
        #expect(cases.count >= 600)
        #expect(Set(cases.map(\.category)).count >= 33)
    }

    /// The other tests rely on the judge, so it must notice an answer to another sentence.
    @Test func theJudgeRejectsWrongAnswers() throws {
        let row = try #require(PromptCase.cases(in: "strangers.tsv").first { $0.phrase == "every day" })
        func verdict(_ phrase: String) -> Judge.Verdict {
            var other = row
            other.phrase = phrase
            return Judge(other).verdict
        }
        #expect(verdict("daily at 9am") == .right)
        #expect(verdict("every so often") == .refused("clarify (vague_time)"))
        for phrase in ["daily at 9:01am", "weekdays at 9am", "daily at 9am UTC", "daily at 9am until April 20"] {
            let found = verdict(phrase)
            if case .wrong = found { continue }
            Issue.record("\(phrase): \(found)")
        }
    }

    @Test func fieldsFollowTheWords() throws {
        for judge in try Self.judges.get() where !judge.row.fields.isEmpty {
            let row = judge.row
            guard case .jobs(let jobs) = judge.answer, let job = jobs.first else {
                Issue.record("\(row.testDescription): no job")
                continue
            }
            let fields = try #require(try JSONSerialization.jsonObject(with: Data(row.fields.utf8)) as? [String: Any])
            for (name, value) in fields {
                let given: String =
                    switch name {
                    case "kind": job.kind.rawValue
                    case "delivery": job.delivery.rawValue
                    case "recurrence": job.recurrence.rawValue
                    case "channel": job.channel.hasPrefix("#") ? String(job.channel.dropFirst()) : job.channel
                    case "recipients": job.recipients.joined(separator: ",")
                    default: ""
                    }
                #expect(
                    given == (value as? String ?? (value as? [String])?.joined(separator: ",")),
                    "\(row.testDescription): \(name)")
            }
        }
    }

    @Test func everyJobKeepsTheContract() throws {
        for judge in try Self.judges.get() {
            guard case .jobs(let jobs) = judge.answer else { continue }
            #expect(!jobs.isEmpty)
            for job in jobs { expectContract(job, judge.row) }
        }
    }

    /// Dates carry the zone's offset, crons have five fields, `nextRunAt` is the first run within the bounds.
    private func expectContract(_ job: JobConfiguration, _ row: PromptCase) {
        let zone = Zone(identifier: job.timezone)
        #expect(zone != nil)
        for text in [job.nextRunAt, job.startDate, job.endDate].compactMap(\.self) {
            let instant = Instant(rfc3339: text)
            #expect(instant != nil)
            if let zone, let instant {
                let offset = zone.offsetSeconds(at: instant)
                let sign = offset < 0 ? "-" : "+"
                let written = sign + String(format: "%02d:%02d", abs(offset) / 3600, abs(offset) / 60 % 60)
                #expect(text.hasSuffix(zone == .utc ? "Z" : written), "\(row.testDescription): \(text)")
            }
        }
        guard let next = job.nextRunAt.flatMap({ Instant(rfc3339: $0) }) else {
            Issue.record("\(row.testDescription): no nextRunAt")
            return
        }
        #expect(next > row.now, "\(row.testDescription)")
        if let cron = job.cronExpression {
            #expect(cron.split(separator: " ").count == 5, "\(row.testDescription)")
            var repeating = job
            repeating.recurrence = .daily
            #expect(Judge.runs(of: repeating, after: row.now, limit: 1) == [next], "\(row.testDescription): \(cron)")
        } else {
            #expect(job.startDate == job.nextRunAt)
        }
        #expect(Set(job.metadata.map(\.key)).count == job.metadata.count)
    }
}
