import MockCore

/// What the actor and the observers have to know of a control operation, so that neither looks at its ID.
struct ControlProperties: Sendable {
    enum Effect: Sendable {
        case other
        case readsClock, setsClock, advancesClock, runsJob
        /// Replaces the world's state, which may include its clock.
        case replacesState
        case resets
        case setsForwarding, usesSink
    }

    var effect = Effect.other
    /// Whether recordings include it. They omit reads that are long or contain measured durations.
    var isRecorded = true
    /// Whether a test's world that still awaits its seed loads it first.
    var loadsSeed = true
    /// Whether the middleware and observers are notified. It is false for requests that tools make for themselves.
    var isObserved = true
    /// The name of the event to publish when the operation succeeds.
    var event: String?

    /// Operations that move the clock go through `ClockMoves`, which runs them one at a time.
    var movesClock: Bool { [.setsClock, .advancesClock, .runsJob].contains(effect) }

    /// Whether the caller waits for jobs to run: it moves the clock, or waits for rows of a log or a sink.
    func waitsForRuns(_ call: ControlCall) -> Bool {
        movesClock ? !call.body.flag("dryRun") : call.parameters.has("atLeast")
    }
}
