import CivilTime
import MockCore
import Synchronization
import WireJSON

/// The processes whose clocks follow that of one world.
///
/// A follower always has a request open, which ends when the clock moves. Its next request acknowledges that move.
final class ClockFollowers: WorldObserver {
    /// A follower that takes longer to acknowledge a move is forgotten, and joins again with its next request.
    private static let patience = Duration.seconds(1)
    /// A request ends after this long, because a client or a proxy may close a silent connection.
    private static let longestPoll = Duration.seconds(10)

    private struct Follower {
        /// The last move that it has acknowledged.
        var move: Int64?
        var poll: Sleeper?
    }

    private struct State {
        var mode = WorldClock.Mode.real
        /// Counts the changes of `mode`.
        var move: Int64 = 0
        var followers: [String: Follower] = [:]
        /// The webhooks and responses that wait for acknowledgements.
        var waiting: [Sleeper] = []
        var isStopped = false

        var isAcknowledged: Bool { followers.values.allSatisfy { $0.move == move } }

        mutating func show(_ new: WorldClock.Mode) {
            guard new != mode else { return }
            mode = new
            move += 1
            for follower in followers.values { follower.poll?.wake() }
        }

        mutating func release() {
            if isAcknowledged { for sleeper in exchange(&waiting, with: []) { sleeper.wake() } }
        }
    }

    private let state = Mutex(State())
    private let clock: WallClock

    init(clock: WallClock) { self.clock = clock }

    var count: Int { state.withLock { $0.followers.count } }

    func didChange(in turn: ObservedTurn) {
        state.withLock { if !$0.followers.isEmpty { $0.show(turn.world.clockSetting) } }
    }

    func willStop(isDeleted: Bool, in turn: ObservedTurn) {
        state.withLock { state in
            state.isStopped = true
            for follower in exchange(&state.followers, with: [:]).values { follower.poll?.wake() }
            state.release()
        }
    }

    /// Returns when every follower has the world's time, or has been forgotten.
    func awaitAcknowledgements() async {
        let waiter = state.withLock { state -> (sleeper: Sleeper, move: Int64)? in
            guard !state.isAcknowledged else { return nil }
            let sleeper = Sleeper()
            state.waiting.append(sleeper)
            return (sleeper, state.move)
        }
        guard let (sleeper, move) = waiter else { return }
        await sleeper.sleep(atMost: Self.patience)
        state.withLock { state in
            state.followers = state.followers.filter { $0.value.move ?? -1 >= move }
            state.release()
        }
    }

    /// `PUT /__admin/clock/followers/{name}`.
    static func follow(_ context: ServerCall) async throws -> HTTPResponse {
        let world = try await context.worlds.open(context.name)
        let followers = world.followers
        let name = context.call.parameters.text("name") ?? ""
        if let poll = followers.acknowledge(context.call.body.number("move"), by: name) {
            await withTaskCancellationHandler {
                await poll.sleep(atMost: longestPoll)
            } onCancel: {
                followers.forget(name)
                poll.wake()
            }
        } else if !followers.knows(name) {
            await world.withTurn { followers.add(name, to: $0.world) }
        }
        return followers.response
    }

    /// Returns what the request has to wait for, or nil if the follower does not have the present time.
    private func acknowledge(_ move: Int64?, by name: String) -> Sleeper? {
        state.withLock { state in
            guard let earlier = state.followers[name] else { return nil }
            earlier.poll?.wake()
            let poll = move == state.move ? Sleeper() : nil
            state.followers[name] = Follower(move: move, poll: poll)
            state.release()
            return poll
        }
    }

    private func knows(_ name: String) -> Bool { state.withLock { $0.followers[name] != nil } }

    private func add(_ name: String, to world: World) {
        state.withLock { state in
            state.show(world.clockSetting)
            if !state.isStopped { state.followers[name] = Follower() }
        }
    }

    private func forget(_ name: String) {
        state.withLock { state in
            state.followers.removeValue(forKey: name)?.poll?.wake()
            state.release()
        }
    }

    private var response: HTTPResponse {
        let (mode, move, isStopped) = state.withLock { ($0.mode, $0.move, $0.isStopped) }
        guard !isStopped else { return AdminProblem.stopping.response }
        let setting = ClockState.json(WorldClock(mode: mode, wall: clock.now))
        return ControlResponse.json(["move": .int(move), "clock": setting])
    }
}
