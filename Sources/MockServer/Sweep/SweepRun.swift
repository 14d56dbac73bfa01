import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import WireJSON

/// One run of a test under a sweep: traces what the test does, and applies the variant to its requests.
struct SweepRun {
    /// A slow response or commit can take this long, so a job that is due by then can overtake it.
    private static let dueWithin = Span.seconds(10)

    let variant: Variant?
    /// Its place in the server's `SweepSession`.
    let sessionIndex: Int?
    var trace = Trace()
    var webhooks = SweptWebhooks()
    /// Those beyond the trace's limit too.
    private(set) var applicationCalls = 0

    /// A call without a response yet.
    private struct OpenCall {
        /// In the trace.
        let place: Int
        /// The world's time when it came.
        let before: Instant
        /// The newest job before a call that creates jobs.
        var newestJob: Int64?
    }

    /// By the ID of their input.
    private var open: [Int: OpenCall] = [:]
    /// The application's calls of the variant's operation so far.
    private var matches = 0
    private let quirks: Set<Quirk>
    private var otherJobs: OtherJobs?
    private var hidesNextTaskResult = false
    /// The request that got Retry-After, until the next call comes.
    private var toBeRetried: (digest: Int, wall: Instant, now: Instant)?
    /// It ends when the test goes on with a control call.
    private var outage: Outage?

    init(_ variant: Variant?, sessionIndex: Int?, in turn: WorldTurn) {
        self.variant = variant
        self.sessionIndex = sessionIndex
        let start = turn.now
        trace.start = start.milliseconds
        trace.startsFrozen = turn.world.isClockFrozen
        trace.setsFaults = turn.world.hasOtherFaults
        var quirks: Set<Quirk> = []
        switch variant {
        case .start(_, let wanted)?: trace.isApplied = Self.isNear(start, wanted)
        case .realServer(let names, _)?:
            quirks = Set(names?.compactMap { Quirk(name: $0) } ?? Quirk.allCases)
            trace.isApplied = true
        case .test(.otherJobs)?: otherJobs = OtherJobs(count: OtherJobs.crowd)
        case .test(.oneOtherJob)?: otherJobs = OtherJobs(count: 1)
        default: break
        }
        self.quirks = quirks
    }

    /// - Parameter list: The response to `GET /__admin/jobs` at the end of the run.
    func trace(withJobs list: JSON?) -> Trace {
        var trace = self.trace
        trace.jobCount = Int(list?["total"]?.intValue ?? 0)
        trace.jobs = (list?["jobs"]?.arrayValue ?? []).prefix(Trace.limit).map { job in
            Trace.Job(
                spec: job["spec"]?.stringValue ?? "", timezone: job["timezone"]?.stringValue ?? "UTC",
                next: job["next"]?.stringValue.flatMap { Instant(rfc3339: $0) }?.milliseconds)
        }
        return trace
    }

    // MARK: Before a call

    mutating func willHandle(_ input: WorldInput, in turn: WorldTurn) {
        let entry: Trace.Request? =
            switch input.kind {
            case .api(let request): begin(request, in: turn)
            case .control(let call, let properties): begin(call, properties, in: turn.world)
            case .sink, .webhook, .tick: nil
            }
        guard let entry else { return }
        if case .realServer(_, let sparesTest)? = variant {
            turn.world.injectQuirks(sparesTest && entry.caller == "test" ? [] : quirks)
        }
        if entry.isFromApplication { applicationCalls += 1 }
        guard trace.calls.count < Trace.limit else {
            if entry.isFromApplication { trace.omittedCalls += 1 }
            return
        }
        let createsJobs = entry.isFromApplication && entry.operation == OperationID.createJobs
        open[input.id] = OpenCall(
            place: trace.calls.count, before: turn.now, newestJob: createsJobs ? turn.world.newestJobID : nil)
        trace.calls.append(entry)
    }

    private mutating func begin(_ call: HTTPRequest, in turn: WorldTurn) -> Trace.Request? {
        let world = turn.world
        guard let (operation, route) = world.route(of: call) else { return nil }
        let caller = call.header("X-Mock-Caller").map { PercentEncoding.decoded($0[...]) }
        var entry = Trace.Request(operation: operation, route: route, caller: caller)
        var hasher = Hasher()
        hasher.combine([call.method, call.path] + call.query.flatMap { [$0.name, $0.value] })
        hasher.combine(call.body)
        // Small enough for any JSON reader.
        entry.digest = hasher.finalize() & 0xFFFF_FFFF
        if webhooks.inHandler > 0 { entry.isInWebhook = true }
        injectWorkFault(into: world)
        checkPause(before: entry, in: turn)
        if outage?.fails(entry, at: turn.wall) == true, let fault = variant?.fault {
            world.inject(fault, operation: operation)
        }
        guard case .request(let event, operation, let number)? = variant, entry.isFromApplication else { return entry }
        matches += 1
        guard matches == number else { return entry }
        entry.isFaulted = true
        hidesNextTaskResult = event == Variant.taskFailsLate || event == Variant.taskUnfinished
        if event == Variant.outage { outage = Outage(of: operation, at: turn.wall) }
        let asksToWait = event == Variant.retryAfter
        if asksToWait { toBeRetried = (entry.digest, turn.wall, turn.now) }
        if let fault = variant?.fault { world.inject(fault, operation: operation, retryAfter: asksToWait ? 1 : nil) }
        return entry
    }

    private mutating func begin(
        _ call: ControlCall, _ properties: ControlProperties, in world: World
    ) -> Trace.Request? {
        let effect = properties.effect
        guard effect != .readsClock else { return nil }
        toBeRetried = nil
        outage = nil
        if effect == .setsClock, call.body.has("now") || call.body.text("mode") == "real" { trace.setsClock = true }
        var entry = Trace.Request(operation: call.operation.id)
        if effect == .advancesClock || effect == .runsJob {
            injectWorkFault(into: world)
            entry.effect = .runsJobs
        } else if call.operation.method == "GET" {
            entry.effect = call.operation.pathTemplate.contains("/requests") ? .readsRequests : .readsWorld
        }
        return entry
    }

    private mutating func checkPause(before call: Trace.Request, in turn: WorldTurn) {
        guard let failed = toBeRetried.take(), call.isFromApplication, call.digest == failed.digest else { return }
        let pause = max(turn.wall - failed.wall, turn.now - failed.now)
        // Timers may fire a little early.
        guard pause < Span(milliseconds: 950) else { return }
        trace.violation = "the application retried without a pause, or before Retry-After had passed"
    }

    private func injectWorkFault(into world: World) {
        guard !trace.isApplied, let fault = variant?.fault else { return }
        if case .work(_, let number)? = variant { world.inject(fault, after: number - 1) }
        if variant == .test(.deliveryFails) { world.inject(fault) }
    }

    // MARK: After a call

    /// Notes a job that this call has created and that is due. Returns its webhook if the variant sends it now.
    mutating func earlyWebhook(of input: WorldInput, in turn: WorldTurn) -> Delivery? {
        guard let call = open[input.id], let newest = call.newestJob,
            let delivery = turn.world.dueWebhook(ofJobAfter: newest, within: Self.dueWithin), !delivery.isForSink
        else { return nil }
        trace.calls[call.place].createsDueJob = true
        guard variant?.requestEvent == Variant.webhookEarly, trace.calls[call.place].isFaulted else { return nil }
        trace.isApplied = true
        trace.chosenDelivery = Trace.ChosenDelivery(retryMax: turn.world.retryMax(of: delivery))
        return delivery
    }

    mutating func didHandle(_ input: WorldInput, _ response: inout HTTPResponse, in turn: WorldTurn) {
        noteInjection(in: turn.world)
        // A reset or a change of settings has removed them, and so has a call that is spared.
        if !quirks.isEmpty { turn.world.injectQuirks(quirks) }
        guard let call = open.removeValue(forKey: input.id) else { return }
        if case .api(let request) = input.kind {
            let entry = trace.calls[call.place]
            if entry.isFromApplication { change(&response, to: request, entry.operation, in: turn) }
            let lists = response.data?.objectValue?.members.compactMap(\.value.arrayValue) ?? []
            if lists.contains(where: { !$0.isEmpty }) { trace.calls[call.place].hasRows = true }
            if !response.differences.isEmpty { trace.calls[call.place].quirks = response.differences.map(\.name) }
        }
        trace.calls[call.place].status = response.status
        if turn.world.hasOtherFaults { trace.setsFaults = true }
        guard case .control(_, let properties) = input.kind else { return }
        if properties.effect == .replacesState, !Self.isNear(call.before, turn.now) { trace.setsClock = true }
        if properties.effect == .advancesClock, case .json(let json) = response.body,
            let fired = json["fired"]?.intValue
        {
            trace.firedByStop.append(Int(fired))
            trace.stops.append(turn.now.milliseconds)
        }
    }

    /// The events that exist only in what the application is told.
    private mutating func change(
        _ response: inout HTTPResponse, to request: HTTPRequest, _ operation: String, in turn: WorldTurn
    ) {
        if hidesNextTaskResult, operation == OperationID.readTask, var task = response.data?.objectValue {
            hidesNextTaskResult = false
            guard task["state"]?.intValue ?? 0 > 1 else { return }
            task["state"] = JSON.int(1)
            task["output"] = JSON.string("")
            response.body = .json(["data": .object(task), "success": true])
            trace.isApplied = true
        }
        guard var jobs = otherJobs else { return }
        if let list = OtherJobs.List(operation: operation) {
            jobs.add(to: list, &response, for: request, in: turn)
        } else {
            jobs.serve(request, &response)
        }
        otherJobs = jobs
        trace.isApplied = jobs.isShown
        if jobs.hasDeleted { trace.violation = "the application deleted jobs that it had not created" }
    }

    mutating func noteInjection(in world: World) {
        guard world.hasAppliedInjection else { return }
        trace.isApplied = true
        world.endInjection()
    }

    static func isNear(_ one: Instant, _ other: Instant) -> Bool { max(one - other, other - one) < .minutes(1) }
}
