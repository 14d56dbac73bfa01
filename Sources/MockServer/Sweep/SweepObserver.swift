import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import Synchronization
import WireJSON

/// The sweep in one world: it holds the current `SweepRun`, and passes it what happens.
final class SweepObserver: WorldObserver, DeliveryInterceptor {
    private let name: WorldName
    private let session: SweepSession?
    private let recorder: Recorder
    private let clock: WallClock
    private let run = Mutex<SweepRun?>(nil)
    private let isStopped = Atomic(false)

    init(of name: WorldName, session: SweepSession?, recorder: Recorder, clock: WallClock) {
        self.name = name
        self.session = session
        self.recorder = recorder
        self.clock = clock
    }

    /// The rows of the delivery log that the sweep has caused. The test does not see them.
    var addedDeliveries: Set<Int64> { run.withLock { $0?.addedDeliveries ?? [] } }

    func beginRun(_ variant: Variant?, sessionIndex: Int? = nil, in turn: WorldTurn) {
        endRun(in: turn)
        recorder.append(.variant(variant?.id ?? ""), in: turn)
        let new = SweepRun(variant, sessionIndex: sessionIndex, in: turn)
        run.withLock { $0 = new }
    }

    @discardableResult
    func endRun(in turn: WorldTurn) -> Trace? {
        guard var ended = run.withLock({ $0.take() }) else { return nil }
        ended.noteInjection(in: turn.world)
        turn.world.endInjection()
        if ended.variant != nil { recorder.append(.variant(""), in: turn) }
        let trace = ended.trace(withJobs: turn.control(HTTPRequest(method: "GET", path: "/jobs")))
        if let index = ended.sessionIndex { session?.end(index, trace) }
        return trace
    }

    /// Under `sweep -- command` a test begins with the first call of a new or reset world.
    private func joinSession(in turn: WorldTurn) {
        guard let session, run.withLock({ $0 == nil }), !isStopped.load(ordering: .relaxed) else { return }
        let (index, variant) = session.begin(in: name.text)
        if case .start(_, let start)? = variant {
            let mode: JSON = turn.world.isClockFrozen ? "frozen" : "ticking"
            let body: JSON = ["mode": mode, "now": .string(start.rfc3339())]
            let call = HTTPRequest(method: "PUT", path: "/clock", body: body.serialized())
            let step = recorder.append(.request(.control, call), in: turn)
            recorder.complete(step, with: ControlResponse.json(turn.control(call) ?? .null), in: turn)
        }
        beginRun(variant, sessionIndex: index, in: turn)
    }

    // MARK: Observing

    func willHandle(_ input: WorldInput, in turn: WorldTurn) {
        switch input.kind {
        case .webhook, .tick: return
        case .control(_, let properties) where properties.effect == .resets && session != nil: endRun(in: turn)
        case .api, .control, .sink: joinSession(in: turn)
        }
        run.withLock { $0?.willHandle(input, in: turn) }
    }

    func didHandle(_ input: WorldInput, _ response: inout HTTPResponse, in turn: WorldTurn) {
        run.withLock { $0?.didHandle(input, response, in: turn) }
    }

    func didComplete(_ delivery: CompletedDelivery, in turn: WorldTurn) { run.withLock { $0?.didComplete(delivery) } }

    func willStop(isDeleted: Bool, in turn: WorldTurn) {
        endRun(in: turn)
        isStopped.store(true, ordering: .relaxed)
    }

    func deliver(_ delivery: Delivery, through world: isolated WorldActor) async -> Delivered {
        let delivered = await world.send(delivery)
        guard delivered.outcome.succeeded, run.withLock({ $0?.repeats(delivery) == true }) else { return delivered }
        // One after the other: a race between the two would make the sweep's result vary.
        let start = clock.uptime
        let again = await world.send(delivery)
        let id = world.report(delivery, again, since: start).id
        run.withLock { _ = $0?.addedDeliveries.insert(id) }
        return delivered
    }
}

extension WorldTurn {
    /// The body of a control call that the core answers at once. No observer hears of it.
    fileprivate func control(_ call: HTTPRequest) -> JSON? {
        guard let read = try? ControlDocument.builtIn.read(call),
            case .response(let response) = world.control(read, wall: wall), case .json(let json) = response.body
        else { return nil }
        return json
    }
}
