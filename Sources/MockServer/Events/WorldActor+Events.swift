import MockCore
import OpenAPIContract
import WireJSON

/// What a world was when its listeners last heard of it.
struct Told {
    fileprivate var summary: World.Summary?
    fileprivate var progressAt = Duration.zero
}

/// Tells those who listen; see `EventFeed`.
extension WorldActor {
    /// Progress is told no more than ten times a second.
    private static let progressPause = Duration.milliseconds(100)

    func listen(since: Int64?) -> EventStream {
        events.beginTelling()
        told.summary = told.summary ?? world.summary
        return EventStream(feed: events, since: since)
    }

    /// To be called after whatever may have changed the world: tells what is no response to a call, a job that has run say.
    func tellChanges() {
        guard events.isHeard else { return }
        if let progress = world.advanceProgress {
            guard clock.uptime - told.progressAt >= Self.progressPause else { return }
            told.progressAt = clock.uptime
            return events.tell("progress", progress)
        }
        let summary = world.summary
        defer { told.summary = summary }
        guard let before = told.summary else { return }
        if summary.showsOtherTime(than: before) { events.tell("clock", world.clockOverview) }
        if summary.plansOtherwise(than: before) { events.tell("job", [:]) }
    }

    /// A call of an API was answered. Whatever it wrote may have changed jobs: their data, or with their project that they
    /// are there.
    func tell(of call: HTTPRequest, _ response: HTTPResponse) {
        if response.notes.fault != nil { events.tell("fault", [:]) }
        guard call.method != "GET", response.status < 400 else { return }
        events.tell("job", [:])
        if response.status == 202 { events.tell("task", [:]) }
    }

    /// A control call was carried out.
    func tell(of operation: OpenAPIContract.Operation) {
        guard operation.method != "GET" else { return }
        switch operation.pathTemplate.split(separator: "/").first {
        case "jobs": events.tell("job", [:])
        case "tasks": events.tell("task", [:])
        case "faults": events.tell("fault", [:])
        case "reset", "state", "snapshots", "settings": events.tell("clock", world.clockOverview)
        default: break
        }
    }
}
