import CivilTime
import MockCore
import Synchronization
import WireJSON

/// Turns what happens in one world into the events of its `EventFeed`.
final class WorldEvents: WorldObserver {
    /// Progress is published no more than ten times a second.
    private static let progressPause = Duration.milliseconds(100)

    private struct Published {
        /// What the world was when its listeners last heard of it.
        var summary: World.Summary?
        var progressAt = Duration.zero
    }

    private let feed: EventFeed
    private let clock: WallClock
    private let published = Mutex(Published())

    init(clock: WallClock) {
        self.clock = clock
        feed = EventFeed(firstID: clock.now.milliseconds * 1000)
    }

    func listen(since: Int64?, in turn: WorldTurn) -> EventStream {
        feed.beginPublishing()
        let summary = turn.world.summary
        published.withLock { $0.summary = $0.summary ?? summary }
        return EventStream(feed: feed, since: since)
    }

    func didLog(_ row: RequestRow, id: Int64) {
        feed.publish(
            "request",
            [
                "id": .int(id), "method": .string(row.call.sentMethod), "path": .string(row.call.path),
                "status": .int(Int64(row.intendedStatus)),
            ])
    }

    func didHandle(_ input: WorldInput, _ response: inout HTTPResponse, in turn: WorldTurn) {
        guard feed.isHeard else { return }
        switch input.kind {
        case .api(let request):
            if response.notes.fault != nil { feed.publish("fault", [:]) }
            guard request.method != "GET", response.status < 400 else { return }
            // Any write may have changed jobs: their data, or whether they exist.
            feed.publish("job", [:])
            if response.status == 202 { feed.publish("task", [:]) }
        case .control(_, let properties):
            guard let event = properties.event, response.status < 400 else { return }
            feed.publish(event, event == "clock" ? turn.world.clockOverview : [:])
        case .sink, .webhook, .tick: break
        }
    }

    func didComplete(_ completed: CompletedDelivery, in turn: WorldTurn) {
        feed.publish(
            "delivery",
            [
                "id": .int(completed.id), "jobIds": .array(completed.delivery.cause.jobs),
                "outcome": completed.delivered.outcome.succeeded ? "success" : "failed",
            ])
    }

    /// Publishes what is no response to a call, such as a job that has run.
    func didChange(in turn: WorldTurn) {
        guard feed.isHeard else { return }
        if let progress = turn.world.advanceProgress {
            guard clock.uptime - published.withLock(\.progressAt) >= Self.progressPause else { return }
            published.withLock { $0.progressAt = clock.uptime }
            return feed.publish("progress", progress)
        }
        let summary = turn.world.summary
        guard let before = published.withLock({ exchange(&$0.summary, with: summary) }) else { return }
        if summary.showsOtherTime(than: before) { feed.publish("clock", turn.world.clockOverview) }
        if summary.plansOtherwise(than: before) { feed.publish("job", [:]) }
    }

    func willStop(isDeleted: Bool, in turn: WorldTurn) { feed.close() }
}
