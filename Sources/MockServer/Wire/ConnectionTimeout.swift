import NIOCore

/// The time limit of whatever a connection waits for. Lives on its event loop.
///
/// Most waits are over long before their limit, so the timer is not taken down with them: when it rings it looks whether
/// there still is a limit, and whether that has been moved. A connection that is idle costs nothing.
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

    /// What was waited for is here.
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
