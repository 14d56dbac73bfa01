import CivilTime
import MockCore
import Synchronization

/// The recording of a live world. It keeps the beginning, since no later step can be replayed without it.
final class Recorder: Clearable {
    static let mostBytes = 8 << 20

    private struct Contents {
        var recording: Recording
        var events = 0
        var bytes = 0
    }

    private let contents: Mutex<Contents>
    private let budget: LogBudget

    /// - Parameter isStored: Whether the world has a database, and so may have begun with other data than its seed.
    init(_ world: World, name: String, isStored: Bool, wall: Instant, budget: LogBudget) {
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
    var isRecording: Bool { contents.withLock { $0.recording.incomplete == nil } }

    /// Returns the index of the new step; nil when nothing is recorded any more.
    @discardableResult
    func append(_ action: Recording.Action, _ actor: isolated WorldActor) -> Int? {
        let wall = actor.wall, at = actor.world.now(wall: actor.wall)
        let size =
            switch action {
            case .request(_, let call): call.file == nil ? 100 * call.headers.count + call.body.count : Self.mostBytes
            case .webhook(_, _, let body): body.count
            case .tick, .variant: 0
            }
        return add(bytes: 300 + size) { steps, order in
            steps.append(Recording.Step(action: action, order: order, at: at, wall: wall))
        }
    }

    func respond(to step: Int?, _ response: HTTPResponse, _ actor: isolated WorldActor) {
        if step != nil {
            respond(
                to: step, Delivered(outcome: .answered(status: response.status), body: response.recordedBody), actor)
        }
    }

    func respond(to step: Int?, _ delivered: Delivered, _ actor: isolated WorldActor) {
        guard let step,
            contents.withLock({ step < $0.recording.steps.count && $0.recording.steps[step].response == nil })
        else { return }
        let wall = actor.wall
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
    func worldWasReset(to options: WorldOptions, wall: Instant) {
        guard budget.mostRows > 0 else { return }
        contents.withLock { contents in
            var startsOver = contents.recording.incomplete != nil
            if case .document(_, "database") = contents.recording.options.seed { startsOver = true }
            guard startsOver else { return }
            contents = Contents(recording: Recording(world: contents.recording.world, options: options, began: wall))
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

/// Collects the recording of each world when it is deleted or the server stops.
package final class RecordingArchive: Sendable {
    private static let mostBytes = 64 << 20

    private let contents = Mutex<(recordings: [Recording], bytes: Int, omitted: Int)>(([], 0, 0))

    package init() {}

    package var recordings: [Recording] { contents.withLock { $0.recordings } }
    /// The number of deleted worlds that did not fit.
    package var omitted: Int { contents.withLock { $0.omitted } }

    func add(_ recorder: Recorder, isDeleted: Bool) {
        let recording = recorder.recording, bytes = isDeleted ? recorder.bytes : 0
        guard !recording.steps.isEmpty || recording.incomplete != nil else { return }
        contents.withLock { contents in
            if contents.bytes + bytes > Self.mostBytes {
                contents.omitted += 1
            } else {
                contents.recordings.append(recording)
                contents.bytes += bytes
            }
        }
    }
}
