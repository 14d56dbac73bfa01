import CivilTime
import MockCore
import Synchronization
import WireJSON

/// The recording of a live world. It keeps the beginning, since no later step can be replayed without it.
final class Recorder: Clearable, WorldObserver {
    static let mostBytes = 8 << 20

    private struct Contents {
        var recording: Recording
        var events = 0
        var bytes = 0
        /// The steps that have no response yet, by the ID of their input.
        var open: [Int: Int] = [:]
        /// Webhooks are recorded with the IDs that a new world gives them, so this is subtracted.
        var earlierWebhooks: Delivery.ID = 0
        /// The world's counters when its last reset began.
        var beforeReset: (webhooks: Delivery.ID, deliveries: Int64) = (0, 0)
    }

    private let contents: Mutex<Contents>
    private let budget: LogBudget
    private let archive: RecordingArchive?

    /// - Parameter isStored: Whether the world has a database, and so may have begun with other data than its seed.
    init(_ world: World, name: String, isStored: Bool, wall: Instant, budget: LogBudget, archive: RecordingArchive?) {
        self.archive = archive
        self.budget = budget
        var recording = Recording(world: name, options: world.options, began: wall, awaitsSeed: world.awaitsSeed)
        if budget.mostRows == 0 {
            recording.incomplete = "the server keeps no logs"
        } else if isStored, world.differsFromSeed {
            if let state = try? world.stateDocument(limit: 1 << 20) {
                recording.options = world.options.resuming(state, name: "database")
            } else {
                recording.incomplete = "the world began with more than 1 MiB of stored data"
            }
        }
        contents = Mutex(Contents(recording: recording))
    }

    deinit { budget.left(ObjectIdentifier(self)) }

    var recording: Recording { contents.withLock(\.recording) }
    var bytes: Int { contents.withLock(\.bytes) }
    private var isRecording: Bool { contents.withLock { $0.recording.incomplete == nil } }

    /// `GET /__admin/recording`.
    static func export(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        .response(ControlResponse.json(context.world.recorder.recording.json))
    }

    // MARK: Observing

    func willHandle(_ input: WorldInput, in turn: WorldTurn) {
        if case .control(_, let properties) = input.kind, properties.effect == .resets {
            let counters = (turn.world.lastWebhookID, turn.deliveryNumbers.last)
            contents.withLock { $0.beforeReset = counters }
        }
        guard isRecording, var action = Recording.Action(input.kind) else { return }
        if case .webhook(let id, let url, let body) = action {
            action = .webhook(id: id - contents.withLock(\.earlierWebhooks), url: url, body: body)
        }
        guard let step = append(action, in: turn) else { return }
        if case .tick = action { return }
        contents.withLock { $0.open[input.id] = step }
    }

    func didHandle(_ input: WorldInput, _ response: inout HTTPResponse, in turn: WorldTurn) {
        guard let step = takeStep(of: input) else { return }
        // The recording, the request log and the socket then share the bytes.
        if case .api = input.kind { response.encode() }
        complete(step, with: response, in: turn)
    }

    func didSend(_ input: WorldInput, _ delivered: Delivered, in turn: WorldTurn) {
        complete(takeStep(of: input), with: delivered, in: turn)
    }

    func willStop(isDeleted: Bool, in turn: WorldTurn) { archive?.add(self, isDeleted: isDeleted) }

    private func takeStep(of input: WorldInput) -> Int? { contents.withLock { $0.open.removeValue(forKey: input.id) } }

    // MARK: Steps

    /// Returns the index of the new step; nil when nothing is recorded any more.
    @discardableResult
    func append(_ action: Recording.Action, in turn: WorldTurn) -> Int? {
        let wall = turn.wall, at = turn.now
        let size =
            switch action {
            case .request(_, let call): call.file == nil ? call.memoryBytes : Self.mostBytes
            case .webhook(_, _, let body): body.count
            case .tick, .variant: 0
            }
        return add(bytes: 300 + size) { steps, order in
            steps.append(Recording.Step(action: action, order: order, at: at, wall: wall))
        }
    }

    func complete(_ step: Int?, with response: HTTPResponse, in turn: WorldTurn) {
        let delivered = Delivered(outcome: .answered(status: response.status), body: response.recordedBody)
        complete(step, with: delivered, in: turn)
    }

    private func complete(_ step: Int?, with delivered: Delivered, in turn: WorldTurn) {
        guard let step,
            contents.withLock({ step < $0.recording.steps.count && $0.recording.steps[step].response == nil })
        else { return }
        let wall = turn.wall
        _ = add(bytes: delivered.body.capacity) { steps, order in
            steps[step].response = .init(order: order, wall: wall, outcome: delivered.outcome, body: delivered.body)
        }
    }

    private func add(bytes: Int, _ change: (inout [Recording.Step], Int) -> Void) -> Int? {
        let added = contents.withLock { contents -> (last: Int, bytes: Int)? in
            guard contents.recording.incomplete == nil else { return nil }
            guard contents.bytes + bytes <= Self.mostBytes else {
                contents.recording.incomplete = "it reached the limit of \(Self.mostBytes >> 20) MiB"
                return nil
            }
            change(&contents.recording.steps, contents.events)
            contents.events += 1
            contents.bytes += bytes
            return (contents.recording.steps.count - 1, contents.bytes)
        }
        if let added { budget.note(self, bytes: added.bytes) }
        return added?.last
    }

    /// After a reset the world is its seed again, so an incomplete recording can start over. So must one that began
    /// with stored data: its replay would reset to that data.
    func didReset(in turn: WorldTurn) {
        let mustStartOver = contents.withLock { contents in
            if case .document(_, "database") = contents.recording.options.seed { return true }
            return contents.recording.incomplete != nil
        }
        if mustStartOver { startOver(in: turn) }
    }

    /// Begins a new recording of a world that has just been reset.
    func startOver(in turn: WorldTurn) {
        guard budget.mostRows > 0 else { return }
        let options = turn.world.options, wall = turn.wall
        contents.withLock { contents in
            var recording = Recording(world: contents.recording.world, options: options, began: wall)
            let before = contents.beforeReset
            recording.lastDeliveryID = before.deliveries
            contents = Contents(recording: recording, earlierWebhooks: before.webhooks, beforeReset: before)
        }
    }

    func clear() {
        contents.withLock { contents in
            contents.recording.steps = []
            contents.recording.incomplete = "it was evicted to free memory for other worlds"
            contents.bytes = 0
        }
        budget.left(ObjectIdentifier(self))
    }
}

extension HTTPResponse {
    /// A streamed body can be read only once, by the client.
    var recordedBody: [UInt8] {
        if case .bytes(let bytes)? = encoded { return bytes }
        return if case .pieces = body { [] } else { bodyBytes() }
    }
}
