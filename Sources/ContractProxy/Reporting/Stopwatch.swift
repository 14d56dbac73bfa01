/// The one place where this module reads a clock.
struct Stopwatch: Sendable {
    private let started = ContinuousClock.now

    /// The time since the stopwatch was created.
    var milliseconds: Double { (ContinuousClock.now - started) / .milliseconds(1) }
}
