import CivilTime
import ScheduleLanguage
import SeededTesting
import Testing

/// Wordings that mean the same get the same runs, or a request for clarification.
@Suite struct RewordingTests {
    private static let tasks = [
        "Remind me to stretch", "Check the oven", "Run the backup", "Wake me up", "Yoga class", "",
    ]

    @Test(arguments: [UInt64(1), 2]) func equivalentWordingsAgree(seed: UInt64) throws {
        var generator = SeededGenerator(seed: seed)
        let midnight = try #require(Instant(rfc3339: "2027-02-10T00:00:00Z"))
        var (groups, compared) = (0, 0)
        for _ in 0..<Sample.count(400, oneIn: 20) {
            let hour = Int.random(in: 0..<24, using: &generator)
            let now = midnight + .minutes(Int64(hour * 60 + 20))
            let task = try #require(Self.tasks.randomElement(using: &generator))
            for wordings in Self.wordings(atHour: hour, isJob: task.hasPrefix("Run"), using: &generator) {
                let runs = wordings.compactMap { wording -> [Instant]? in
                    let answer = schedule(ScheduleRequest(prompt: "\(task) \(wording)", now: now))
                    return if case .jobs(let jobs) = answer { Judge.runs(of: jobs, after: now, limit: 30) } else { nil }
                }
                #expect(Set(runs).count <= 1, "\(task) \(wordings) at \(now)")
                groups += 1
                if runs.count > 1 { compared += 1 }
            }
        }
        #expect(compared > groups / 2, "a grammar that always asks must not pass")
    }

    private static func wordings(atHour now: Int, isJob: Bool, using generator: inout SeededGenerator) -> [[String]] {
        func pick(_ words: String...) -> String { words[Int.random(in: words.indices, using: &generator)] }
        func hour(_ range: ClosedRange<Int>) -> Int { .random(in: range, using: &generator) }
        let (first, last, evening, night) = (hour(1...12), hour(1...12), hour(7...11), hour(1...4))
        let (step, half) = (
            pick("every hour", "every 30 minutes", "every 2 hours", "every 90 minutes"), pick("", "am", "pm")
        )
        let day = pick("", "today", "tomorrow", "every day", "on Fridays")
        let coming = hour(min(now + 1, 23)...23)
        let soon = "\((coming + 11) % 12 + 1)\(coming < 12 ? "am" : "pm")"
        let (low, high) = (min(first, last), max(first, last))
        let faces = ["\(first)", "\(first):00", "\(first) o'clock"]
        // "tomorrow until 6:00" can be the end of the night, whereas "until 6" is the evening.
        let endsNight = day == "tomorrow" && (isJob ? first <= 6 : first == 6)
        let ends = endsNight ? faces.filter { !$0.contains(":") } : faces
        let windows = [
            "from \(first) to \(last)", "from \(first):00 to \(last):00", "\(first):00-\(last):00",
            "from \(first)-\(last):00",
            "between \(first):00 and \(last)", "starting at \(first):00 until \(last)",
        ]
        return [
            faces.map { "\(day) at \($0)" },
            ["\(first):30", "\(first).30", "half past \(first)"].map { "\(day) at \($0)" },
            // A list that goes backwards passes noon only without minutes: "9 and 7", but not "9:00 and 7:00".
            ["\(low) and \(high)", "\(low):00 and \(high):00", "\(low) and \(high):00"].map {
                "every day at \($0)"
            },
            windows.map { "\(step) \(day) \($0)\(half)" },
            faces.map { "\(step) \(day) starting at \($0)" },
            ends.map { "\(step) \(day) until \($0)" },
            ["starting at \(soon)", "from \(soon)", "starting at \(soon) today", "starting today at \(soon)"].map {
                "\(step) \($0)"
            },
            ["", " today"].map { "\(step) until \(soon)\($0)" },
            ["", " tonight"].map { "\(step) until \(night)am\($0)" },
            ["on Fridays", "on Friday nights"].map { "\(step) \($0) from \(evening)pm to \(night)am" },
            ["today", "tonight"].map { "\(step) \($0) from \(evening)pm to \(night)am" },
        ]
    }
}
