import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import Synchronization
import WireJSON

/// The sweep in one world: it holds the current `SweepRun`, and passes it what happens.
final class SweepObserver: WorldObserver {
    /// What a test of a swept command has said of itself.
    private struct Announcement {
        let test: WorldUse.Test?
        let setsClock: Bool
        /// The place in the session for the run that begins after the set-up.
        var joined: (index: Int, variant: Variant?)?
        var isSettingUp = true
        var hasFailed: Bool?
    }

    let clock: WallClock
    let run = Mutex<SweepRun?>(nil)
    private let name: WorldName
    private let session: SweepSession?
    private let recorder: Recorder
    private let announcement = Mutex<Announcement?>(nil)
    private let isStopped = Atomic(false)

    init(of name: WorldName, session: SweepSession?, recorder: Recorder, clock: WallClock) {
        self.name = name
        self.session = session
        self.recorder = recorder
        self.clock = clock
    }

    /// The rows of the delivery log that the sweep has caused. The test does not see them.
    var addedDeliveries: Set<Int64> { run.withLock { $0?.webhooks.hiddenRows ?? [] } }

    func beginRun(_ variant: Variant?, sessionIndex: Int? = nil, in turn: WorldTurn) {
        endRun(in: turn)
        setClock(for: variant, in: turn)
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
        var trace = ended.trace(withJobs: turn.control(HTTPRequest(method: "GET", path: "/jobs")))
        turn.world.injectQuirks([])
        trace.fixedQuirks = turn.world.fixedQuirks
        guard let index = ended.sessionIndex else { return trace }
        let announced = announcement.withLock { $0 }
        if announced?.setsClock == true { trace.setsClock = true }
        session?.end(index, trace, hasFailed: announced?.hasFailed)
        return trace
    }

    private func setClock(for variant: Variant?, in turn: WorldTurn) {
        guard case .start(_, let start)? = variant, !SweepRun.isNear(turn.now, start) else { return }
        let mode: JSON = turn.world.isClockFrozen ? "frozen" : "ticking"
        let body: JSON = ["mode": mode, "now": .string(start.rfc3339())]
        let call = HTTPRequest(method: "PUT", path: "/clock", body: body.serialized())
        let step = recorder.append(.request(.control, call), in: turn)
        recorder.complete(step, with: ControlResponse.json(turn.control(call) ?? .null), in: turn)
    }

    // MARK: Tests of a command

    /// Hears of `PUT /__admin/test`. Nothing is traced until `endSetUp`. Returns the clock setting to use.
    func beginSetUp(_ body: ControlValues, of world: ServedWorld) async -> JSON? {
        let setting = body.json["clock"]
        guard let session else { return setting }
        _ = await world.withTurn { self.endRun(in: $0) }
        func words(_ name: String) -> [String] { body.json[name]?.arrayValue?.compactMap(\.stringValue) ?? [] }
        let test = body.text("name").map {
            WorldUse.Test(name: $0, command: words("command"), arguments: words("arguments"))
        }
        let hasDate = setting?["now"] != nil || setting?["mode"] == "real"
        let joined = session.begin(WorldUse(world: name.text, test: test))
        let new = Announcement(test: test, setsClock: hasDate && body.json["clockIsDefault"] != true, joined: joined)
        announcement.withLock { $0 = new }
        guard case .start(_, let start)? = joined.variant, !new.setsClock, let setting else { return setting }
        return ["mode": setting["mode"] ?? "frozen", "now": .string(start.rfc3339())]
    }

    func endSetUp() { announcement.withLock { $0?.isSettingUp = false } }

    /// Hears of `DELETE /__admin/test`.
    func noteEnd(hasFailed: Bool?) { announcement.withLock { $0?.hasFailed = hasFailed } }

    /// Under `sweep -- command` a run begins with the first call of a new or reset world.
    private func joinSession(in turn: WorldTurn) {
        guard let session, run.withLock({ $0 == nil }), !isStopped.load(ordering: .relaxed) else { return }
        let announced = announcement.withLock { $0 }
        guard announced?.isSettingUp != true else { return }
        let (index, variant) = announced?.joined ?? session.begin(WorldUse(world: name.text, test: announced?.test))
        announcement.withLock { $0?.joined = nil }
        beginRun(variant, sessionIndex: index, in: turn)
    }

    // MARK: Observing

    func willHandle(_ input: WorldInput, in turn: WorldTurn) {
        switch input.kind {
        case .webhook:
            run.withLock { $0?.webhooks.inHandler += 1 }
            return
        case .tick: return
        case .control(_, let properties) where properties.effect == .resets && session != nil: endRun(in: turn)
        case .api, .control, .sink: joinSession(in: turn)
        }
        run.withLock { $0?.willHandle(input, in: turn) }
    }

    func didHandle(_ input: WorldInput, _ response: inout HTTPResponse, in turn: WorldTurn) {
        run.withLock { $0?.didHandle(input, &response, in: turn) }
    }

    func didSend(_ input: WorldInput, _ delivered: Delivered, in turn: WorldTurn) {
        run.withLock { $0?.webhooks.inHandler -= 1 }
    }

    func didComplete(_ delivery: CompletedDelivery, in turn: WorldTurn) {
        run.withLock { $0?.didComplete(delivery, in: turn) }
    }

    /// A test that shares its world begins with a reset, which would undo a date variant.
    func didReset(in turn: WorldTurn) { setClock(for: run.withLock { $0?.variant }, in: turn) }

    func willStop(isDeleted: Bool, in turn: WorldTurn) {
        endRun(in: turn)
        isStopped.store(true, ordering: .relaxed)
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
