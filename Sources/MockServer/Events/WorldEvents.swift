import CivilTime
import ContractReport
import MockCore
import Synchronization
import WireJSON

/// Turns what happens in one world into the events of its `EventFeed`.
final class WorldEvents: WorldObserver {
    /// Progress is published no more than ten times a second.
    private static let progressPause = Duration.milliseconds(100)

    private struct Published {
        /// The world's summary when events were last published.
        var summary: World.Summary?
        var progressAt = Duration.zero
    }

    private let feed: EventFeed
    private let clock: WallClock
    private let published = Mutex(Published())
    /// Whether a listener has asked for whole rows. Making them costs a validation of each request.
    private let hasRows = Atomic(false)
    private let differences = Mutex(DifferenceNews())

    var isHeard: Bool { feed.isHeard }
    private var wantsRows: Bool { hasRows.load(ordering: .relaxed) }

    init(clock: WallClock) {
        self.clock = clock
        feed = EventFeed(firstID: clock.now.milliseconds * 1000)
    }

    func listen(since: Int64?, wantsRows: Bool, in turn: WorldTurn) -> EventStream {
        if wantsRows { hasRows.store(true, ordering: .relaxed) }
        feed.beginPublishing()
        let summary = turn.world.summary
        published.withLock { $0.summary = $0.summary ?? summary }
        return EventStream(feed: feed, since: since)
    }

    func didLog(_ row: RequestRow, id: Int64) {
        publish(
            "request", row: row.summary, id: id,
            [
                "method": .string(row.call.sentMethod), "path": .string(SecretMask.masked(url: row.call.path)),
                "status": .int(Int64(row.intendedStatus)),
            ])
        if wantsRows { publish(differences: differences.withLock { $0.take(afterRequest: id) }) }
    }

    private func publish(
        _ name: String, row: @autoclosure () -> JSONObject, id: Int64, _ fields: @autoclosure () -> JSONObject
    ) {
        guard feed.isHeard else { return }
        var data = JSONObject([(key: "id", value: JSON.int(id))] + fields().members)
        if wantsRows {
            var row = row()
            row["id"] = .int(id)
            data["row"] = .object(row)
        }
        feed.publish(name, .object(data))
    }

    func publish(pending row: JSON) { feed.publish("pending", ["row": row]) }

    private func publish(differences rows: [JSON]) {
        for row in rows { feed.publish("difference", ["row": row]) }
    }

    func willHandle(_ input: WorldInput, in turn: ObservedTurn) {
        if wantsRows, case .api = input.kind { differences.withLock { $0.awaitsRequest = true } }
    }

    func didMeet(_ entries: [Differences.Entry]) {
        if wantsRows { publish(differences: differences.withLock { $0.add(entries) }) }
    }

    func didFail(_ run: FailedRun) {
        guard wantsRows else { return }
        let row: JSON = [
            "at": .string(run.at.rfc3339()), "jobId": run.job, "reason": .string(run.reason), "count": .int(run.count),
        ]
        feed.publish("failure", ["row": row])
    }

    func didReset(in turn: ObservedTurn) { differences.withLock { $0.forgetCounts() } }

    func didHandle(_ input: WorldInput, _ response: HTTPResponse, in turn: ObservedTurn) {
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

    func didComplete(_ completed: CompletedDelivery, in turn: ObservedTurn) {
        publish(
            "delivery", row: completed.summary, id: completed.id,
            [
                "jobIds": .array(completed.delivery.cause.jobs),
                "outcome": completed.delivered.outcome.succeeded ? "success" : "failed",
            ])
    }

    /// Publishes the changes that no request has caused directly, such as a job that has run.
    func didChange(in turn: ObservedTurn) {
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

    func willStop(isDeleted: Bool, in turn: ObservedTurn) { feed.close() }
}
