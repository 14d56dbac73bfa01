import NIOCore

/// The timeout of a connection's current phase. Use it only on the connection's event loop.
///
/// Most waits end long before their deadline, so the timer is not rescheduled for each. When it fires, it checks
/// whether the deadline has been removed or moved. An idle connection needs no polling.
final class ConnectionTimeout {
    private let eventLoop: any EventLoop
    private let timeIsUp: () -> Void
    private var deadline: NIODeadline?
    private var timer: (at: NIODeadline, task: Scheduled<Void>)?

    init(_ eventLoop: any EventLoop, timeIsUp: @escaping () -> Void) {
        self.eventLoop = eventLoop
        self.timeIsUp = timeIsUp
    }

    /// Begins a wait, in place of any other.
    func begin(_ limit: Duration) {
        let deadline = NIODeadline.now() + TimeAmount(limit)
        self.deadline = deadline
        if timer.map({ $0.at > deadline }) ?? true { setTimer(deadline) }
    }

    /// Removes the deadline, but leaves the timer for the next wait to reuse.
    func end() { deadline = nil }

    func cancel() {
        deadline = nil
        timer?.task.cancel()
        timer = nil
    }

    private func setTimer(_ deadline: NIODeadline) {
        timer?.task.cancel()
        timer = (deadline, eventLoop.assumeIsolated().scheduleTask(deadline: deadline) { self.ring() })
    }

    private func ring() {
        timer = nil
        guard let deadline else { return }
        if deadline > .now() {
            setTimer(deadline)
        } else {
            self.deadline = nil
            timeIsUp()
        }
    }
}
