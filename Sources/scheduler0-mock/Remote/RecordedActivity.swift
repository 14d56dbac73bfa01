import WireJSON

/// Whether anything has happened in a recording, so that `save` replaces none with an empty one.
struct RecordedActivity {
    private let hasCheckpoint: Bool
    private let holdsState: Bool
    private let hasEvents: Bool

    /// This takes JSON, because the file that would be replaced may hold anything.
    init(_ recording: JSON) {
        let start = recording["start"] ?? [:]
        let steps = recording["steps"]?.arrayValue ?? []
        hasCheckpoint = start["checkpoint"] != .none
        // A world that resumes a database begins with a tick, and with the webhooks of the runs that were still due.
        let opensDatabase = hasCheckpoint && steps.first?["kind"] == "tick" && steps.first?["wall"] == start["wall"]
        let later = opensDatabase ? steps.dropFirst().drop { $0["kind"] == "webhook" } : steps[...]
        hasEvents = later.contains(where: Self.isEvent)
        holdsState = opensDatabase || start["omittedSteps"] != .none
    }

    /// Whether this has no event, and the other has one or the only copy of a world's state.
    func isPoorer(than other: RecordedActivity) -> Bool {
        !hasEvents && (other.hasEvents || other.holdsState && !hasCheckpoint)
    }

    /// Commands and the web UI make health checks, reads and previews in any world, and a refused one changes nothing.
    private static func isEvent(_ step: JSON) -> Bool {
        guard let request = step["request"] else { return true }
        let isRead = request["method"] == "GET"
        guard step["kind"] == "control" else { return !(isRead && request["path"] == "/api/v1/healthcheck") }
        let body = request["body"]?.stringValue.flatMap { try? JSON.parse($0) }
        let isPreview = request["path"] == "/sentence" || body?["dryRun"] == true
        let isRefused = [400, 404].contains(step["response"]?["status"]?.intValue)
        return !(isRead || isPreview || isRefused)
    }
}
