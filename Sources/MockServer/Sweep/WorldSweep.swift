import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import Synchronization
import WireJSON

/// The sweep in one world. It holds the current `SweepRun`, and passes the world's events to it.
///
/// As the middleware it injects the variant's fault and traces requests. As an observer it only traces webhooks.
final class WorldSweep: WorldMiddleware, WorldObserver {
    /// What a test has reported about itself at its set-up, under `sweep -- command`.
    private struct Announcement {
        let test: WorldUse.Test?
        let setsClock: Bool
        /// The place in the session for the run that begins after the set-up.
        var joined: (index: Int, variant: Variant?)?
        var isSettingUp = true
        var hasFailed: Bool?
    }

    let run = Mutex<SweepRun?>(nil)
    private let name: WorldName
    private let session: SweepSession?
    private let recorder: Recorder
    private let announcement = Mutex<Announcement?>(nil)
    private let destinations: Mutex<Destinations>
    private let failedSelfChecks = Mutex<[FailedSelfCheck]>([])
    private let isStopped = Atomic(false)

    init(of name: WorldName, session: SweepSession?, recorder: Recorder) {
        self.name = name
        self.session = session
        self.recorder = recorder
        destinations = Mutex(Destinations(allowed: session?.hosts))
    }

    /// The rows of the delivery log that the sweep has caused. The test does not see them.
    var addedDeliveries: Set<Int64> { run.withLock { $0?.webhooks.hiddenRows ?? [] } }

    var hasVariant: Bool { run.withLock { $0?.stage.variant != nil } }

    func beginRun(_ variant: Variant?, sessionIndex: Int? = nil, in turn: WorldTurn) {
        endRun(in: turn)
        setClock(for: variant, in: turn)
        recorder.append(.variant(variant?.id ?? ""), in: turn.observed)
        let new = SweepRun(variant, sessionIndex: sessionIndex, in: turn)
        run.withLock { $0 = new }
    }

    @discardableResult
    func endRun(in turn: WorldTurn) -> Trace? {
        guard let ended = run.withLock({ $0.take() }) else { return nil }
        var trace = ended.completedTrace(in: turn)
        destinations.withLock { $0.report(to: &trace, of: turn.world) }
        turn.world.endInjection()
        if ended.stage.variant != nil { recorder.append(.variant(""), in: turn.observed) }
        turn.world.injectQuirks([])
        // So far, the trace has only the errors of the server's own reads.
        turn.world.failures += trace.failedSelfChecks.map(\.message)
        trace.failedSelfChecks += failedSelfChecks.withLock { $0 }
        trace.fixedQuirks = turn.world.fixedQuirks
        guard let index = ended.sessionIndex else { return trace }
        let announced = announcement.withLock { $0 }
        if announced?.setsClock == true { trace.setsClock = true }
        session?.end(index, trace, hasFailed: announced?.hasFailed)
        return trace
    }

    /// Adds the check to every later trace of this world.
    func note(_ check: FailedSelfCheck) {
        failedSelfChecks.withLock { if !$0.contains(check), $0.count < Trace.limit { $0.append(check) } }
    }

    /// Withholds webhooks to other hosts, until the current run ends.
    func allow(_ hosts: Hosts?) { destinations.withLock { $0.allowedInRun = hosts } }

    private func setClock(for variant: Variant?, in turn: WorldTurn) {
        guard let start = variant?.startDate, !start.isNear(turn.now) else { return }
        let mode: JSON = turn.world.isClockFrozen ? "frozen" : "ticking"
        let body: JSON = ["mode": mode, "now": .string(start.rfc3339())]
        let call = HTTPRequest(method: "PUT", path: "/clock", body: body.serialized())
        let step = recorder.append(.request(.control, call), in: turn.observed)
        recorder.complete(step, with: ControlResponse.json(turn.control(call) ?? .null), in: turn.observed)
    }

    // MARK: Tests of a command

    /// Called for `PUT /__admin/test`. Nothing is traced until `endSetUp`. Returns the clock setting to use.
    func beginSetUp(_ body: ControlValues, of world: ServedWorld) async -> JSON? {
        let setting = body.json["clock"]
        if let hosts = body.json["sweep"]?["hosts"] { destinations.withLock { $0.allowed = Hosts(hosts) } }
        guard let session else { return setting }
        _ = await world.withTurn { self.endRun(in: $0) }
        let test = body.text("name").map { name in
            WorldUse.Test(
                name: name, command: body.json.strings("command"), arguments: body.json.strings("arguments"),
                accept: body.json["options"]?.strings("accept") ?? [])
        }
        let hasDate = setting?["now"] != nil || setting?["mode"] == "real"
        let joined = session.begin(WorldUse(world: name.text, test: test))
        let new = Announcement(test: test, setsClock: hasDate && body.json["clockIsDefault"] != true, joined: joined)
        announcement.withLock { $0 = new }
        guard let start = joined.variant?.startDate, !new.setsClock, let setting else { return setting }
        return ["mode": setting["mode"] ?? "frozen", "now": .string(start.rfc3339())]
    }

    func endSetUp() { announcement.withLock { $0?.isSettingUp = false } }

    /// Called for `DELETE /__admin/test`.
    func noteEnd(hasFailed: Bool?) { announcement.withLock { $0?.hasFailed = hasFailed } }

    /// Under `sweep -- command` a run begins with the first call of a new or reset world.
    func joinSession(in turn: WorldTurn) {
        guard let session, run.withLock({ $0 == nil }), !isStopped.load(ordering: .relaxed) else { return }
        let announced = announcement.withLock { $0 }
        guard announced?.isSettingUp != true else { return }
        let (index, variant) = announced?.joined ?? session.begin(WorldUse(world: name.text, test: announced?.test))
        announcement.withLock { $0?.joined = nil }
        beginRun(variant, sessionIndex: index, in: turn)
    }

    // MARK: As an observer

    func willHandle(_ input: WorldInput, in turn: ObservedTurn) {
        guard case .webhook(let delivery) = input.kind else { return }
        run.withLock { $0?.willSend(delivery, as: input, in: turn.world) }
    }

    func didSend(_ input: WorldInput, _ delivered: Delivered, in turn: ObservedTurn) {
        run.withLock { $0?.didSend(input, delivered) }
    }

    func didComplete(_ delivery: CompletedDelivery, in turn: ObservedTurn) {
        destinations.withLock { $0.noteRedirects(of: delivery) }
        run.withLock { $0?.didComplete(delivery, in: turn.world) }
    }

    // MARK: As the middleware

    func prepare(_ input: WorldInput, in turn: WorldTurn) {
        switch input.kind {
        case .webhook, .tick: return
        case .control(_, let properties) where properties.effect == .resets && session != nil: endRun(in: turn)
        case .api, .control, .sink: joinSession(in: turn)
        }
        run.withLock { $0?.prepare(input, in: turn) }
    }

    func conclude(_ input: WorldInput, _ response: HTTPResponse, in turn: WorldTurn) {
        run.withLock { $0?.conclude(input, response, in: turn) }
    }

    func prepare(_ delivery: Delivery, in turn: WorldTurn) -> Delivery {
        let admitted = destinations.withLock { $0.admit(delivery) }
        return run.withLock { $0?.stage.prepare(admitted) } ?? admitted
    }

    /// A test that shares its world begins with a reset, which would undo a date variant.
    func restore(in turn: WorldTurn) { setClock(for: run.withLock { $0?.stage.variant }, in: turn) }

    func stop(in turn: WorldTurn) {
        endRun(in: turn)
        isStopped.store(true, ordering: .relaxed)
    }
}
