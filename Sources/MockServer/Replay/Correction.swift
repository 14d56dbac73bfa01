import MockCore
import WireJSON

/// A result that a release corrected. A recording from before that release may differ there and still replay.
struct Correction {
    enum Place: Equatable {
        /// A value of the body and everything inside it, such as `/jobs/*/label`. `""` is the whole body.
        case body(String)
        /// Any recorded string that contains this text.
        case text(String)
        /// A request that was refused has another status. The world may then differ from the recorded one, so the next
        /// difference ends the replay.
        case status
        /// The status and the body, of a request that changes nothing.
        case response
        /// Anything may differ from this step on. The next difference ends the replay.
        case laterSteps
    }

    private static let quotaReason = "the reason stays quota after the renewal"
    private static let idleReason = "a job that stays idle after a pause is no longer called ended"
    private static let renumbered = "deliveries are numbered in the order in which they start"
    private static let keptSink = "a sink keeps its webhooks under any of its URLs"
    private static let leadership = "the health check agrees with the cluster faults"
    private static let cost = "prompts have a cost"
    private static let usedUp = "the usage shows the fault ai-quota-used"
    private static let statusWord = "the status has the Go client's word"
    private static let backupCause = "the error gives its cause in words"
    private static let sendTimes = "send times follow the real server's rules"
    private static let lastCall = "the last run of a Flask-APScheduler job is its last call, also a manual one"

    /// Added fields, and the control API's wording and advice, need no entry: see `ReplayVerdict`.
    static let all = [
        Correction(revision: 1, "POST /__admin/jobs/*/run", .status, "paused and completed jobs can be run"),
        Correction(revision: 1, "GET /__admin/jobs", .body("/jobs/*/reason"), quotaReason, now: "quota"),
        Correction(revision: 1, "GET /__admin/jobs/*/schedule", .body("/reason"), quotaReason, now: "quota"),
        Correction(revision: 1, "POST /__admin/jobs/*/run", .body("/deliveries"), renumbered),
        Correction(revision: 1, "POST /__admin/deliveries/*/send", .laterSteps, renumbered),
        Correction(revision: 2, "GET /__admin/deliveries", .body("/deliveries/*/url"), keptSink),
        Correction(revision: 2, "GET /__admin/deliveries/*", .body("/url"), keptSink),
        Correction(revision: 2, "GET /__admin/jobs", .body("/jobs/*/reason"), idleReason, now: "idle-jobs-stay-idle"),
        Correction(revision: 2, "PUT /__admin/jobs/*", .body("/reason"), idleReason, now: "idle-jobs-stay-idle"),
        Correction(
            revision: 2, "GET /__admin/jobs/*/schedule", .body("/reason"), idleReason, now: "idle-jobs-stay-idle"),
        Correction(revision: 2, "POST /__admin/deliveries/*/send", .text("=***"), "`secretary` names no secret"),
        Correction(revision: 3, "GET /api/v1/healthcheck", .body("/data/leaderId"), leadership),
        Correction(revision: 3, "GET /api/v1/healthcheck", .body("/data/leaderAddress"), leadership),
        Correction(revision: 3, "GET /api/v1/healthcheck", .body("/data/raftStats/state"), leadership),
        Correction(revision: 3, "GET /api/v1/healthcheck", .body("/data/raftStats/term"), leadership),
        Correction(revision: 3, "GET /api/v1/healthcheck", .body("/data/raftStats/last_log_term"), leadership),
        Correction(
            revision: 3, "GET /api/v1/ai/prompt-requests", .body("/data/requests/*/estimated_cost_usd"), cost, was: 0),
        Correction(
            revision: 3, "GET /api/v1/prompt-requests", .body("/data/requests/*/estimated_cost_usd"), cost, was: 0),
        Correction(revision: 3, "GET /api/v1/accounts/*/ai/usage", .body("/data/estimatedCostUsd"), cost, was: 0),
        Correction(revision: 3, "GET /api/v1/accounts/*/ai/usage", .body("/data/*/used"), usedUp),
        Correction(revision: 3, "GET /api/v1/accounts/*/ai/usage", .body("/data/*/remaining"), usedUp),
        Correction(revision: 3, "GET /api/v1/accounts/*/*", .body("/data/requestCount"), usedUp),
        Correction(revision: 3, "GET /api/v1/cluster/backup-restore-progress", .body("/data/status"), statusWord),
        Correction(revision: 3, "GET /api/v1/async-tasks/*", .text("unable to open"), backupCause),
        Correction(revision: 3, "GET /api/v1/cluster/backup-restore-progress", .text("unable to open"), backupCause),
        Correction(revision: 5, "GET /__admin/jobs", .body("/jobs/*/last"), lastCall),
        Correction(revision: 5, "PUT /__admin/jobs/*", .body("/last"), lastCall),
        Correction(revision: 6, "POST /api/v1/ai/suggestions/time", .body("/data"), sendTimes),
        Correction(revision: 6, "POST /api/v1/ai/send-time-suggestions", .body("/data"), sendTimes),
        Correction(revision: 6, "POST /api/v1/send-time-suggestions", .body("/data"), sendTimes),
    ]

    /// Any release may correct the grammar. These are the results that `RecordedPrompt` does not supply.
    static func ofPrompts(in steps: [Recording.Step]) -> [Correction] {
        var places = [("POST /__admin/sentence", Place.response)]
        // A schedule that fails can log and charge for jobs that its response does not have.
        let hasFailedSchedule = steps.contains {
            guard case .answered(let status)? = $0.response?.outcome else { return false }
            return ![201, 422].contains(status) && $0.action.title == "POST /api/v1/ai/schedule"
        }
        if hasFailedSchedule {
            places.append(("POST /api/v1/ai/schedule", .status))
            places.append(("GET /api/v1/accounts/*/ai/usage", .body("/data/estimatedCostUsd")))
            for field in ["output", "output_tokens", "total_tokens", "estimated_cost_usd"] {
                places += ["/ai", ""].map { ("GET /api/v1\($0)/prompt-requests", .body("/data/requests/*/\(field)")) }
            }
        }
        return places.map { Correction(revision: Recording.revision, $0, $1, "the grammar has been corrected") }
    }

    /// The first `Recording.revision` with the corrected result.
    let revision: Int
    /// The steps that it applies to, such as `GET /api/v1/jobs/*` or `webhook`. A `*` matches any one segment.
    let step: String
    let place: Place
    let reason: String
    /// The wrong value and the right one, where every result that was corrected has the same.
    private let values: (was: JSON?, now: JSON?)

    init(revision: Int, _ step: String, _ place: Place, _ reason: String, was: JSON? = .none, now: JSON? = .none) {
        values = (was, now)
        (self.revision, self.step, self.place, self.reason) = (revision, step, place, reason)
    }

    func applies(to action: Recording.Action) -> Bool {
        if case .webhook = action { return step == "webhook" }
        let pattern = step.split(separator: "/")
        let segments = action.title.split(separator: "/").map(String.init)
        return pattern.count == segments.count && Self.matches(pattern, segments)
    }

    func covers(_ difference: BodyDifference) -> Bool {
        if case .text(let text) = place { return difference.recorded?.stringValue?.contains(text) == true }
        guard case .body(let pointer) = place else { return place == .response }
        if let was = values.was, difference.recorded != was { return false }
        if let now = values.now, difference.replayed != now { return false }
        return Self.matches(pointer.split(separator: "/"), difference.path)
    }

    private static func matches(_ pattern: [Substring], _ segments: [String]) -> Bool {
        pattern.count <= segments.count && zip(pattern, segments).allSatisfy { $0 == "*" || $0 == $1 }
    }
}
