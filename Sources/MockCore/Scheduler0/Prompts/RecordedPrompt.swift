import CivilTime
import ScheduleLanguage
import WireJSON

/// A prompt's result as an older release recorded it. The replay uses it in place of the grammar's, so that the grammar
/// can be corrected without keeping its old rules.
struct RecordedPrompt {
    /// The `data` of the response.
    fileprivate let data: JSON

    func classification(of prompt: String) -> PromptEngine.Classified? {
        guard let decision = data["classification"]?["decision"]?.stringValue,
            let reason = data["classification"]?["reason"]?.stringValue
        else { return nil }
        return PromptEngine.Classified(text: prompt, decision: decision, reason: reason)
    }

    func outcome(of body: PromptBody, today: PromptEngine.Outcome) -> PromptEngine.Outcome {
        if let refusal = classification(of: body.prompt), refusal.decision != "allow" { return .refused(refusal) }
        let allowed = PromptEngine.Classified(Classification(text: body.prompt, reason: .requestWithTime))
        if let jobs { return .jobs(jobs, allowed) }
        // The prompt was accepted, but the request then failed, as for an unknown executor. Any job repeats that.
        if case .jobs = today { return today }
        return .jobs([["cronExpression": "0 9 * * *", "timezone": .string(body.timezone)]], allowed)
    }

    private var jobs: [JSON]? {
        // A job of `/ai/schedule` has its configuration in `data`.
        if let created = data["jobs"]?.arrayValue {
            return created.compactMap { try? JSON.parse($0["data"]?.stringValue ?? "") }
        }
        let results = data.arrayValue ?? data["providers"]?.arrayValue
        return results?.flatMap { $0["jobs"]?.arrayValue ?? [] }.map(Self.withoutFaults)
    }

    /// Undoes `new-field` and `precise-dates`, because a job's length decides the count of tokens.
    private static func withoutFaults(_ job: JSON) -> JSON {
        guard var fields = job.withoutNewFields.objectValue,
            let zone = job["timezone"]?.stringValue.flatMap(Zone.init(identifier:))
        else { return job }
        for name in ["nextRunAt", "startDate", "endDate"] {
            guard let date = fields[name]?.stringValue.flatMap(Instant.init(rfc3339:)) else { continue }
            fields[name] = .string(JobConfiguration.text(of: date, in: zone))
        }
        return .object(fields)
    }
}

extension HTTPRequest {
    var recordedPrompt: RecordedPrompt? {
        recordedResponse.flatMap { try? JSON.parse($0)["data"] }.map(RecordedPrompt.init)
    }
}
