package import CivilTime
import ScheduleLanguage
package import WireJSON

/// The output of the `prompt` command, which runs the schedule generator without an account, a quota or a log.
package struct PromptPreview: Sendable {
    /// The job configurations as `POST /prompt` returns them, or the object of its 422 response.
    package let json: JSON
    package let isRefused: Bool

    package init(text: String, zone: Zone, now: Instant, explain: Bool) {
        let request = ScheduleRequest(
            prompt: text, purposes: [], events: [], recipients: [], channels: [], zone: zone, now: now,
            explain: explain)
        switch schedule(request) {
        case .jobs(let jobs):
            json = .array(jobs.map(\.json))
            isRefused = false
        case .refused(let errorResponse):
            json = [
                "message": .string(errorResponse.explanation),
                "classification": [
                    "text": .string(text), "decision": .string(errorResponse.decision.rawValue),
                    "reason": .string(errorResponse.reason),
                ],
            ]
            isRefused = true
        }
    }
}
