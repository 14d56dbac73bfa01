import CivilTime
import MockCore
import OpenAPIContract
import Synchronization
import WireJSON

/// Records a live world, and takes a checkpoint whenever the recording has to drop its oldest steps.
final class Recorder: Clearable, WorldObserver {
    private struct Contents {
        var window: RecordingWindow
        /// The steps that have no response yet, by the ID of their input.
        var open: [Int: (step: Int, kind: WorldInput.Kind)] = [:]
        /// No checkpoint is taken during a sweep's variant, because it cannot hold the variant's progress.
        var isInVariant = false
        /// Why the last checkpoint failed. No other is tried until the world's data is replaced.
        var failure: (reason: String, generation: Int)?
        /// The world's counters when its last reset began.
        var beforeReset: (webhooks: Delivery.ID, deliveries: Int64) = (0, 0)
        /// The number of the clock's last move before the newest checkpoint, which holds no history of moves.
        var lastMoveBeforeCheckpoint = 0
        /// The recording from before a reset goes on until the next checkpoint, in case the reset is undone.
        var longer: (window: RecordingWindow, lastMoveBeforeCheckpoint: Int)?
    }

    private let name: String
    private let contents: Mutex<Contents>
    private let budget: LogBudget
    private let archive: RecordingArchive?

    /// - Parameter checkpoint: What the world was made from, in a replay.
    init(
        _ world: World, name: String, from checkpoint: Checkpoint?, wall: Instant, budget: LogBudget,
        archive: RecordingArchive?
    ) {
        self.name = name
        self.archive = archive
        self.budget = budget
        var start = Recording(world: name, options: world.options, began: wall, awaitsSeed: world.awaitsSeed)
        var resumed: Checkpoint?
        do { resumed = try world.takeResumedCheckpoint() } catch { start.incomplete = "\(error)" }
        start.checkpoint = resumed ?? checkpoint
        var window = RecordingWindow(start)
        // A world that opens its database runs what is overdue.
        if resumed != nil { _ = window.append(.tick, at: world.now(wall: wall), wall: wall) }
        if budget.maximumRows == 0 { window.dropAll(because: "the server keeps no logs") }
        contents = Mutex(Contents(window: window, lastMoveBeforeCheckpoint: world.lastMoveNumber))
    }

    deinit { budget.left(ObjectIdentifier(self)) }

    var recording: Recording {
        contents.withLock { contents in
            var recording = contents.window.recording
            if recording.incomplete != nil, let failure = contents.failure { recording.incomplete = failure.reason }
            return recording
        }
    }

    var bytes: Int { contents.withLock { $0.window.bytes + ($0.longer?.window.bytes ?? 0) } }
    private var isEnabled: Bool { budget.maximumRows > 0 }

    /// Handles `GET /__admin/recording`. The file is built outside the actor, so that requests need not wait for it.
    static func export(_ context: WorldCall, _ actor: isolated WorldActor) async -> HTTPResponse {
        let recording = context.world.recorder.recording
        var response = await LongWork.run { ControlResponse.json(recording.json) }
        let inputs = context.world.inputFiles()
        if !inputs.isEmpty { response.headers.append(("X-Mock-Input-Files", inputs.joined(separator: ","))) }
        return response
    }

    // MARK: Observing

    func willHandle(_ input: WorldInput, in turn: ObservedTurn) {
        guard isEnabled else { return }
        if input.kind.effect == .resets {
            let counters = (turn.world.lastWebhookID, turn.deliveryNumbers.last)
            contents.withLock { $0.beforeReset = counters }
        }
        guard let action = Recording.Action(input.kind) else {
            // A read that is not recorded still runs the jobs that are due, so the replay needs a tick in its place.
            if let due = turn.world.nextWakeUp, due <= turn.wall { append(.tick, in: turn) }
            return
        }
        takeCheckpointIfNeeded(in: turn)
        let step = append(action, in: turn)
        if case .tick = action { return }
        contents.withLock { $0.open[input.id] = (step, input.kind) }
    }

    func didHandle(_ input: WorldInput, _ response: HTTPResponse, in turn: ObservedTurn) {
        guard let step = takeStep(of: input) else { return }
        complete(step, with: response, in: turn)
        // A document that is too long for a step is recorded as the state that it led to.
        if input.kind.effect == .replacesState { takeCheckpointIfNeeded(in: turn) }
    }

    func didSend(_ input: WorldInput, _ delivered: Delivered, in turn: ObservedTurn) {
        guard let step = takeStep(of: input), case .webhook(let delivery) = input.kind else { return }
        complete(step, with: delivered, fault: delivery.faultNames, in: turn)
    }

    func didChange(in turn: ObservedTurn) { if isEnabled, turn.world.isAdvancing { takeCheckpointIfNeeded(in: turn) } }

    func willTimeOutWorkers(in turn: ObservedTurn) { if isEnabled { append(.workerTimeout, in: turn) } }

    func didReset(in turn: ObservedTurn) { if contents.withLock(\.window.isIncomplete) { startOver(in: turn) } }

    func willStop(isDeleted: Bool, in turn: ObservedTurn) { archive?.add(self, isDeleted: isDeleted) }

    private func takeStep(of input: WorldInput) -> Int? {
        contents.withLock { $0.open.removeValue(forKey: input.id)?.step }
    }

    // MARK: Steps

    /// Returns the number that identifies the step.
    @discardableResult
    func append(_ action: Recording.Action, in turn: ObservedTurn) -> Int {
        let now = turn.now
        let wall = turn.wall
        defer { budget.note(self, bytes: bytes) }
        return contents.withLock { contents in
            if case .variant(let id) = action { contents.isInVariant = !id.isEmpty }
            _ = contents.longer?.window.append(action, at: now, wall: wall)
            return contents.window.append(action, at: now, wall: wall)
        }
    }

    func complete(_ step: Int, with response: HTTPResponse, in turn: ObservedTurn) {
        let delivered = Delivered(outcome: .answered(status: response.status), body: response.recordedBody)
        complete(step, with: delivered, fault: response.notes.fault, in: turn)
    }

    private func complete(_ step: Int, with delivered: Delivered, fault: String?, in turn: ObservedTurn) {
        let wall = turn.wall
        contents.withLock { contents in
            contents.window.complete(step, with: delivered, fault: fault, wall: wall)
            contents.longer?.window.complete(step, with: delivered, fault: fault, wall: wall)
        }
        budget.note(self, bytes: bytes)
    }

    // MARK: Starting again

    /// Records an undo or a redo. If a replay would lack what it takes back, the recording begins again with the
    /// restored world.
    func add(_ reversal: Reversal, by call: ControlCall, _ response: HTTPResponse, in turn: ObservedTurn) {
        guard isEnabled else { return }
        let isReplayable = contents.withLock { contents in
            if reversal.takenBack <= contents.lastMoveBeforeCheckpoint, let longer = contents.longer.take() {
                (contents.window, contents.lastMoveBeforeCheckpoint) = longer
            }
            return reversal.takenBack > contents.lastMoveBeforeCheckpoint
        }
        if isReplayable {
            let request = HTTPRequest(method: "POST", path: call.path, body: call.body.json.serialized())
            return complete(append(.request(.control, request), in: turn), with: response, in: turn)
        }
        contents.withLock { $0.window.dropAll(because: "an undo has gone back beyond its start") }
        takeCheckpointIfNeeded(in: turn)
    }

    /// Takes a checkpoint if the window needs one. It is put off while any write is unfinished, except for an advance
    /// that is paused between two instants.
    private func takeCheckpointIfNeeded(in turn: ObservedTurn) {
        let world = turn.world
        let generation = world.generation
        let isNeeded = contents.withLock {
            $0.window.needsCheckpoint && !$0.isInVariant && $0.failure?.generation != generation
        }
        guard isNeeded, world.isReadyForCheckpoint else { return }
        let unfinished = contents.withLock { $0.open.values.filter { !$0.kind.isRead }.map(\.step) }
        guard unfinished.count == (world.isAdvancing ? 1 : 0) else { return }

        // Reading the time also brings a running clock up to date for the checkpoint.
        let now = turn.now
        var start = Recording(world: name, options: world.options, began: turn.wall)
        start.lastDeliveryID = turn.deliveryNumbers.last
        if let body = world.restOfAdvance {
            let rest = HTTPRequest(method: "POST", path: "/clock/advance", body: body.serialized())
            start.steps = [
                .init(
                    action: .request(.control, rest), order: unfinished[0], at: now, wall: turn.wall, isContinued: true)
            ]
        }
        do {
            start.checkpoint = try world.checkpoint()
            let lastMove = world.lastMoveNumber
            contents.withLock { contents in
                contents.window.addCheckpoint(start)
                (contents.failure, contents.longer) = (nil, nil)
                contents.lastMoveBeforeCheckpoint = lastMove
            }
        } catch {
            contents.withLock { $0.failure = ("\(error)", generation) }
        }
    }

    /// Begins a new recording of a world that has just been reset.
    ///
    /// - Parameter reset: An undoable reset as a step. Its undo then restores the earlier steps.
    func startOver(after reset: (call: HTTPRequest, response: HTTPResponse)? = nil, in turn: ObservedTurn) {
        guard isEnabled else { return }
        if let reset { complete(append(.request(.control, reset.call), in: turn), with: reset.response, in: turn) }
        let before = contents.withLock(\.beforeReset)
        var start = Recording(world: name, options: turn.world.options, began: turn.wall)
        start.lastDeliveryID = before.deliveries
        start.checkpoint = turn.world.checkpointAfterReset(lastWebhookID: before.webhooks)
        let lastMove = turn.world.lastMoveNumber
        contents.withLock { contents in
            let longer = contents.longer ?? (contents.window, contents.lastMoveBeforeCheckpoint)
            let goesOn = reset != nil && !longer.window.isIncomplete
            contents = Contents(
                window: RecordingWindow(start, beside: longer.window), open: goesOn ? contents.open : [:],
                lastMoveBeforeCheckpoint: lastMove, longer: goesOn ? longer : nil)
        }
    }

    func clear() {
        contents.withLock { contents in
            contents.window.dropAll(because: "it was evicted to free memory for other worlds")
            contents.longer = nil
        }
        budget.left(ObjectIdentifier(self))
    }
}

extension WorldInput.Kind {
    fileprivate var effect: ControlProperties.Effect {
        if case .control(_, let properties) = self { properties.effect } else { .other }
    }

    fileprivate var isRead: Bool {
        switch self {
        case .api(let request): request.method == "GET"
        case .control(let call, _): call.operation.method == "GET"
        case .sink, .webhook, .tick: false
        }
    }
}

extension HTTPResponse {
    /// A streamed body is recorded as empty, because it can be read only once, by the client.
    var recordedBody: [UInt8] {
        if case .bytes(let bytes)? = encoded { return bytes }
        return if case .pieces = body { [] } else { bodyBytes() }
    }
}
