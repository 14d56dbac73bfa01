/// What the actor and the observers have to know of a control operation, so that neither looks at its ID.
struct ControlProperties: Sendable {
    enum Effect: Sendable {
        case other
        case readsClock, setsClock, advancesClock, runsJob
        /// The clock is among what is replaced.
        case replacesState
        case resets
    }

    var effect = Effect.other
    /// Whether a recording has it. Reads of the logs contain measured durations; other reads are long and change nothing.
    var isRecorded = true
    /// Whether a test's world that still awaits its seed loads it first.
    var loadsSeed = true
    /// False for what tools ask on their own behalf. Observers do not hear of it.
    var isObserved = true
    /// What listeners hear when it has succeeded.
    var event: String?

    /// Such calls run one at a time, each after pending deliveries have completed.
    var movesClock: Bool { [.setsClock, .advancesClock, .runsJob].contains(effect) }
}
