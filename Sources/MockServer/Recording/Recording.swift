import CivilTime
import MockCore

/// Everything that came into one world from outside, in order: enough to rebuild it, because the core is deterministic.
package struct Recording: Sendable {
    enum Target: String {
        case api, control, sink
    }

    enum Action: Sendable {
        case request(Target, HTTPRequest)
        case webhook(id: Int64, url: String, body: [UInt8])
        /// A running clock reached something that was due.
        case tick
        /// An advance stopped waiting for reports that had not come.
        case workerTimeout
        /// A sweep's variant begins; an empty ID ends it.
        case variant(String)
    }

    struct Step: Sendable {
        var action: Action
        /// Steps and responses are numbered together, from 0.
        var order: Int
        let at: Instant
        let wall: Instant
        /// The response is nil for a tick, a timeout, a variant and a step that has not finished.
        var response: Response?
        /// Marks the rest of an advance that began before the recording. Its response counts the earlier runs too.
        var isContinued = false
        /// Marks a webhook for the world's own sink, or its arrival there. Under a frozen clock neither is a step.
        var needsRunningClock = false
        /// The control calls that stand for an operation which the control API does not have.
        var substitutes: [HTTPRequest]?
    }

    struct Response: Sendable {
        var order: Int
        let wall: Instant
        let outcome: DeliveryOutcome
        var body: [UInt8]
        /// The names of the faults that affected it, separated by commas.
        var fault: String?
    }

    /// Raise it once for each release that changes a recorded response, a webhook or a prompt's result.
    package static let revision = 18

    /// Whether a program with an earlier revision made the recording.
    var isOfEarlierRelease = false
    /// The version of the program that made it.
    package internal(set) var release = mockServerVersion
    package let world: String
    var options: WorldOptions
    /// The wall clock when the recording began.
    var began: Instant
    /// Whether the world was created for a test, and so loaded its seed only after its settings and clock were set.
    var awaitsSeed = false
    /// The delivery log's last ID before the start.
    var lastDeliveryID: Int64 = 0
    /// The state that the steps start from, or nil if the recording began when the world was created.
    var checkpoint: Checkpoint?
    /// The number of earlier steps that were evicted.
    var omittedSteps = 0
    var steps: [Step] = []
    /// Why steps are missing at the end.
    package internal(set) var incomplete: String?

    package var stepCount: Int { steps.count }
}

/// Why a file cannot be replayed.
package struct RecordingError: Error, CustomStringConvertible {
    package let description: String
}
