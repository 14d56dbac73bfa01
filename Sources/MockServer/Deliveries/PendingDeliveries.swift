import CivilTime
import ContractReport
import MockCore
import Synchronization
import WireJSON

/// The webhooks of one world that were sent and have no response yet, for example because of a breakpoint.
final class PendingDeliveries: WorldObserver {
    /// A `pending` event is published only after this delay, since most webhooks end within milliseconds.
    private static let noticeDelay = Duration.seconds(1)

    private struct Entry {
        let delivery: Delivery
        let start: Duration
        let notice: Task<Void, any Error>?
    }

    /// A pending webhook as the control API and the event stream report it.
    struct Row: Sendable {
        let delivery: Delivery
        let waited: Duration

        var maskedURL: String { SecretMask.masked(url: delivery.url) }

        var json: JSON {
            let cause = delivery.cause
            return [
                "at": .string(cause.at.rfc3339()), "jobIds": .array(cause.jobs),
                "executorId": cause.executorID.map(JSON.int) ?? .null, "attempt": .int(cause.attempt),
                "url": .string(maskedURL), "milliseconds": .int(Int64(waited / .milliseconds(1))),
            ]
        }
    }

    /// The key is the ID of the webhook's `WorldInput`.
    private let entries = Mutex<[Int: Entry]>([:])
    private let clock: WallClock
    private let events: WorldEvents

    init(clock: WallClock, events: WorldEvents) {
        self.clock = clock
        self.events = events
    }

    /// The pending webhooks, oldest first.
    var rows: [Row] { entries.withLock { $0 }.sorted { $0.key < $1.key }.map { row($0.value) } }

    /// `GET /__admin/deliveries/pending`.
    static func list(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        var lists: JSONObject = ["pending": .array(context.world.pending.rows.map(\.json))]
        let held = turn.world.heldOutcomes
        if !held.isEmpty { lists["held"] = .array(held) }
        return .response(ControlResponse.json(.object(lists)))
    }

    func willHandle(_ input: WorldInput, in turn: ObservedTurn) {
        guard case .webhook(let delivery) = input.kind else { return }
        let notice = events.isHeard ? Task { try await self.announceLater(input.id) } : nil
        entries.withLock { $0[input.id] = Entry(delivery: delivery, start: clock.uptime, notice: notice) }
    }

    func didSend(_ input: WorldInput, _ delivered: Delivered, in turn: ObservedTurn) {
        entries.withLock { $0.removeValue(forKey: input.id) }?.notice?.cancel()
    }

    private func announceLater(_ id: Int) async throws {
        try await Task.sleep(for: Self.noticeDelay)
        // The lock keeps this event from following the one for the webhook's outcome.
        entries.withLock { if let entry = $0[id] { events.publish(pending: row(entry).json) } }
    }

    private func row(_ entry: Entry) -> Row { Row(delivery: entry.delivery, waited: clock.uptime - entry.start) }
}
