import CivilTime

/// The retry schedule for a failing store, in wall-clock time. The delay grows from 100 ms to 10 s, so that a full disk
/// or a locked file does not cause a busy loop.
struct StoreBackoff {
    let since: Instant
    private(set) var retryAt: Instant
    private var pause = Span(milliseconds: 100)

    init(at wall: Instant) {
        since = wall
        retryAt = wall + pause
    }

    mutating func again(at wall: Instant) {
        pause = min(pause * 2, .seconds(10))
        retryAt = wall + pause
    }
}
