import ScheduleLanguage
import WireJSON

/// Scripted responses of the AI endpoints, for results that the grammar cannot produce, such as those for another
/// language. The first match wins, and the grammar handles a prompt without a match.
///
/// Documented: product decisions, `PUT /__admin/prompts`.
struct PromptScript {
    static let none = PromptScript(ControlValues(["answers": []]))

    /// The script as it was set, such as `{"answers": [{"prompt": "Envía un informe*", "jobs": […]}]}`.
    let json: JSON
    let answers: [ControlValues]

    init(_ setting: ControlValues) {
        json = setting.json
        answers = setting.list("answers")
    }

    /// Requires either jobs or a decision in each entry, which the control API's schema does not check.
    func check() throws(ControlError) {
        for (index, answer) in answers.enumerated() where answer.has("jobs") == answer.has("decision") {
            throw .body("answers[\(index)] needs either jobs or a decision", hint: "leave the other out")
        }
    }

    func answer(to prompt: String) -> ControlValues? { answers.first { Self.matches(prompt, $0.text("prompt") ?? "") } }

    func outcome(_ prompt: String, timezone: String, in engine: Engine) -> PromptEngine.Outcome? {
        engine.setUps.noteTable { stub in answers.contains { $0.json == stub } }
        guard let answer = answer(to: prompt) else {
            engine.setUps.noteUnanswered(prompt) { Self.matches(prompt, $0) }
            return nil
        }
        let row = PromptRow(answer.json)
        engine.setUps.noteAnswer(to: prompt, by: row) { Self.relation(of: $0, to: row, for: prompt) }
        if let decision = answer.text("decision") {
            let message = answer.text("message") ?? "scripted"
            return .refused(PromptEngine.Classified(text: prompt, decision: decision, reason: message))
        }
        let jobs = answer.list("jobs").map { job -> JSON in
            // These are defaults, which the script's own fields override.
            let recurrence = Self.recurrence(job.text("cronExpression") ?? "")
            var members: JSONObject = [
                "kind": "REMINDER", "recurrence": .string(recurrence.rawValue), "timezone": .string(timezone),
            ]
            for member in job.json.objectValue ?? [:] { members[member.key] = member.value }
            return .object(members)
        }
        let reason = "request_with_temporal_signal"
        return .jobs(jobs, PromptEngine.Classified(text: prompt, decision: "allow", reason: reason))
    }

    private static func relation(of row: PromptRow, to answering: PromptRow, for prompt: String) -> PromptRow.Relation {
        let isSpecialCase = matches(row.pattern, answering.pattern)
        guard matches(prompt, row.pattern) else {
            return isSpecialCase && row.olderStubs.contains(answering.stub) ? .missedException : .unrelated
        }
        let isFallback = matches(answering.pattern, row.pattern) && !isSpecialCase
        return isFallback ? .unrelated : .hidden
    }

    /// The recurrence that best describes a five-field cron expression.
    private static func recurrence(_ cron: String) -> JobConfiguration.Recurrence {
        let fields = cron.split(separator: " ")
        guard fields.count == 5 else { return .none }
        if fields[4] != "*" { return .weekly }
        if fields[2] != "*" { return fields[3] == "*" ? .monthly : .yearly }
        if Int(fields[1]) != nil { return .daily }
        return Int(fields[0]) == nil ? .everyMinute : .everyHour
    }

    /// Matches case-insensitively, with `*` as a wildcard for any text.
    static func matches(_ text: String, _ pattern: String) -> Bool {
        var parts = pattern.lowercased().split(separator: "*", omittingEmptySubsequences: false)[...]
        var rest = text.lowercased()[...]
        guard let first = parts.popFirst(), rest.hasPrefix(first) else { return false }
        rest = rest.dropFirst(first.count)
        guard let last = parts.popLast() else { return rest.isEmpty }
        for part in parts where !part.isEmpty {
            guard let found = rest.firstRange(of: part) else { return false }
            rest = rest[found.upperBound...]
        }
        return rest.hasSuffix(last)
    }
}

extension Scheduler0 {
    func setPrompts(_ script: PromptScript, _ db: Database) throws {
        try engine.keep("prompts", script.json.text, db)
        prompts = script
    }
}
