import CivilTime
import MockCore

/// The latest steps of a world, in bounded memory.
///
/// A step can be replayed only from a checkpoint before it. The window begins at the last checkpoint but one, so that
/// it still holds a whole interval of steps right after a checkpoint was taken.
struct RecordingWindow {
    private static let intervalBytes = 8 << 20
    /// The hard limit. The window reaches it only with very large steps, or while no checkpoint can be taken.
    private static let maximumBytes = 32 << 20

    /// The newest checkpoint, with the window's next step number and size when it was taken.
    private struct Mark {
        let start: Recording
        let order: Int
        let bytes: Int
    }

    /// Its steps keep their `order` when earlier ones are dropped, so that number identifies them.
    private var held: Recording
    private var mark: Mark?
    private var nextOrder = 0
    private var stepsSeen = 0
    private(set) var bytes = 0

    /// - Parameter other: A window that will get the same steps, and must give them the same numbers.
    init(_ start: Recording, beside other: RecordingWindow? = nil) {
        (held, nextOrder) = (start, other?.nextOrder ?? 0)
    }

    var isIncomplete: Bool { held.incomplete != nil }
    var needsCheckpoint: Bool { isIncomplete || bytes - (mark?.bytes ?? 0) >= Self.intervalBytes }

    /// A copy of the window in which steps and responses are renumbered from 0, without gaps.
    var recording: Recording {
        let orders = (held.steps.map(\.order) + held.steps.compactMap(\.response?.order)).sorted()
        let places = Dictionary(uniqueKeysWithValues: zip(orders, orders.indices))
        var recording = held
        for (index, step) in held.steps.enumerated() {
            recording.steps[index].order = places[step.order] ?? 0
            if let response = step.response { recording.steps[index].response?.order = places[response.order] ?? 0 }
        }
        return recording
    }

    /// Returns the number that identifies the step.
    mutating func append(_ action: Recording.Action, at now: Instant, wall: Instant) -> Int {
        let size =
            switch action {
            case .request(_, let call): call.file == nil ? call.memoryBytes : Self.maximumBytes
            case .webhook(_, _, let body): body.count
            case .tick, .workerTimeout, .variant: 0
            }
        let step = Recording.Step(action: action, order: nextOrder, at: now, wall: wall)
        if reserve(300 + size) { held.steps.append(step) }
        nextOrder += 1
        stepsSeen += 1
        return step.order
    }

    mutating func complete(_ step: Int, with delivered: Delivered, fault: String? = nil, wall: Instant) {
        defer { nextOrder += 1 }
        guard reserve(delivered.body.capacity), let index = held.steps.lastIndex(where: { $0.order == step }) else {
            return
        }
        held.steps[index].response = .init(
            order: nextOrder, wall: wall, outcome: delivered.outcome, body: delivered.body, fault: fault)
    }

    /// - Parameter start: A recording that begins now. It may have one step: the rest of the advance under way.
    mutating func addCheckpoint(_ start: Recording) {
        let hasGap = isIncomplete
        dropStepsBeforeMark()
        var start = start
        start.omittedSteps = stepsSeen - start.steps.count
        mark = Mark(start: start, order: nextOrder, bytes: bytes)
        if hasGap { dropStepsBeforeMark() }
    }

    mutating func dropAll(because reason: String) {
        held.steps = []
        held.checkpoint = nil
        held.incomplete = reason
        mark = nil
        bytes = 0
    }

    private mutating func reserve(_ size: Int) -> Bool {
        guard !isIncomplete else { return false }
        if bytes + size > Self.maximumBytes { dropStepsBeforeMark() }
        guard bytes + size <= Self.maximumBytes else {
            held.incomplete = "it reached the limit of \(Self.maximumBytes >> 20) MiB"
            return false
        }
        bytes += size
        return true
    }

    private mutating func dropStepsBeforeMark() {
        guard let mark else { return }
        var rest = mark.start
        if let advance = rest.steps.first {
            rest.steps[0].response = held.steps.first { $0.order == advance.order }?.response
        }
        rest.steps += held.steps.drop { $0.order < mark.order }
        held = rest
        bytes -= mark.bytes
        self.mark = nil
    }
}
