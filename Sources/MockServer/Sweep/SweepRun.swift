import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import WireJSON

/// One run of a test under a sweep. It traces what the test does, and passes each call to `stage`, which injects the
/// fault.
struct SweepRun {
    /// Its place in the server's `SweepSession`.
    let sessionIndex: Int?
    var stage: VariantStage
    var trace = Trace()
    var webhooks = SweptWebhooks()
    /// This count includes the calls beyond the trace's limit.
    private(set) var applicationCalls = 0
    /// The trace stops at the first failure, because what a test does after that says nothing about the application.
    private(set) var traceAtFailure: Trace?

    /// The variant as it was asked for. Unlike the stage's, it may add a check of the handler.
    private let variant: Variant?
    /// The calls without a response, by the ID of their input: their index in the trace, and the time when they came.
    private var open: [Int: (index: Int, began: Instant)] = [:]
    /// The request that got Retry-After. It is kept until the next call, to check that a retry waited long enough.
    private var toBeRetried: (digest: Int, wall: Instant, now: Instant)?

    init(_ variant: Variant?, sessionIndex: Int?, in turn: WorldTurn) {
        self.sessionIndex = sessionIndex
        stage = VariantStage(variant?.base, in: turn)
        self.variant = variant
        trace.start = turn.now.milliseconds
        trace.startsFrozen = turn.world.isClockFrozen
        trace.setsFaults = turn.world.hasOtherFaults
    }

    /// The trace with the world's jobs and executors as they are now.
    func completedTrace(in turn: WorldTurn) -> Trace {
        if let traceAtFailure { return traceAtFailure }
        var trace = self.trace
        let list = turn.control(HTTPRequest(method: "GET", path: "/jobs"))
        trace.jobCount = Int(list?["total"]?.intValue ?? 0)
        trace.jobs = (list?["jobs"]?.arrayValue ?? []).prefix(Trace.limit).map { job in
            Trace.Job(
                spec: job["spec"]?.stringValue ?? "", timezone: job["timezone"]?.stringValue ?? "UTC",
                next: job["next"]?.stringValue.flatMap { Instant(rfc3339: $0) }?.milliseconds)
        }
        trace.isApplied = stage.isApplied || turn.world.hasAppliedInjection
        trace.handlerRuns.removeAll { $0.attempts == 0 && $0.dependencyCalls.isEmpty }
        if stage.variant?.fault == Variant.test(.otherJobs).fault, turn.world.hasDeletedOtherJobs {
            trace.violation = "the application deleted jobs that it had not created"
        }
        if variant == .checkingRepeat, let failure = trace.refusedRepeat {
            trace.violation =
                "the handler responded to a repeated webhook with an error: \(failure.withoutSecrets.text)"
        }
        if case .checkingHandler? = variant, let lost = trace.lostRuns.first {
            trace.violation = "the handler failed every attempt of a run: \(lost.failure.withoutSecrets.text)"
        }
        return trace
    }

    mutating func noteFailure(_ failure: TestFailure, in turn: WorldTurn) {
        trace.failure = failure
        traceAtFailure = completedTrace(in: turn)
    }

    // MARK: Before a call

    mutating func prepare(_ input: WorldInput, in turn: WorldTurn) {
        let described: Trace.Request? =
            switch input.kind {
            case .api(let request): describe(request, in: turn.world)
            case .control(let call, let properties): describe(call, properties.effect)
            case .sink, .webhook, .tick: nil
            }
        guard var call = described else { return }
        checkPause(before: call, in: turn)
        if stage.prepare(&call, in: turn) { noteInjectedFailure() }
        if call.isFaulted, stage.variant?.requestEvent == Variant.retryAfter {
            toBeRetried = (call.digest, turn.wall, turn.now)
        }
        if call.isFromApplication { applicationCalls += 1 }
        guard trace.calls.count < Trace.limit else {
            if call.isFromApplication { trace.omittedCalls += 1 }
            return
        }
        open[input.id] = (trace.calls.count, turn.now)
        trace.calls.append(call)
    }

    private func describe(_ request: HTTPRequest, in world: World) -> Trace.Request? {
        guard let (operation, route) = world.route(of: request) else { return nil }
        let caller = request.header("X-Mock-Caller").map { PercentEncoding.decoded($0[...]) }
        var call = Trace.Request(operation: operation, route: route, caller: caller)
        var hasher = Hasher()
        hasher.combine([request.method, request.path] + request.query.flatMap { [$0.name, $0.value] })
        hasher.combine(request.body)
        // The digest is cut to 32 bits, so that any JSON reader holds it exactly.
        call.digest = hasher.finalize() & 0xFFFF_FFFF
        if webhooks.isAnyBeingHandled { call.isInWebhook = true }
        if operation == OperationID.reportExecutions { call.reportedRows = Self.reportedRows(in: request) }
        return call
    }

    private static func reportedRows(in request: HTTPRequest) -> [Int]? {
        (try? JSON.parse(request.body))?.arrayValue?.prefix(Trace.limit).map { row in
            // The server ignores the case of field names.
            let fields = (row.objectValue ?? [:]).filter {
                ["jobid", "uniqueid", "state"].contains($0.key.lowercased())
            }
            return Set(fields.map { "\($0.key.lowercased())=\($0.value.text)" }).hashValue & 0xFFFF_FFFF
        }
    }

    private mutating func describe(_ control: ControlCall, _ effect: ControlProperties.Effect) -> Trace.Request? {
        guard effect != .readsClock else { return nil }
        if effect == .setsClock, control.body.has("now") || control.body.text("mode") == "real" {
            trace.setsClock = true
        }
        if effect == .runsJob { webhooks.isRunByHand = true }
        var call = Trace.Request(operation: control.operation.id)
        if effect == .advancesClock || effect == .runsJob {
            call.effect = .runsJobs
        } else if control.operation.method == "GET" {
            call.effect = control.operation.pathTemplate.contains("/requests") ? .readsRequests : .readsWorld
        }
        return call
    }

    private mutating func checkPause(before call: Trace.Request, in turn: WorldTurn) {
        guard let failed = toBeRetried.take(), call.isFromApplication, call.digest == failed.digest else { return }
        let pause = max(turn.wall - failed.wall, turn.now - failed.now)
        // Timers may fire a little early.
        guard pause < Span(milliseconds: 950) else { return }
        trace.violation = "the application retried without a pause, or before Retry-After had passed"
    }

    // MARK: After a call

    mutating func conclude(_ input: WorldInput, _ response: HTTPResponse, in turn: WorldTurn) {
        stage.conclude(in: turn.world)
        guard let (index, began) = open.removeValue(forKey: input.id) else { return }
        trace.calls[index].status = response.status
        if turn.world.hasOtherFaults { trace.setsFaults = true }
        let body: JSON = if case .json(let json) = response.body { json } else { .null }
        guard case .control(_, let properties) = input.kind else {
            let lists = body["data"]?.objectValue?.members.compactMap(\.value.arrayValue) ?? []
            if response.status == 200, lists.contains(where: { !$0.isEmpty }) { trace.calls[index].hasRows = true }
            if !response.differences.isEmpty { trace.calls[index].quirks = response.differences.map(\.name) }
            if trace.calls[index].isFromApplication,
                trace.notingError(of: { try turn.world.dueWebhooks(after: response) })?.first?.isForSink == false
            {
                trace.calls[index].createsDueJob = true
            }
            return
        }
        if properties.effect == .runsJob { webhooks.isRunByHand = false }
        if properties.effect == .replacesState, !began.isNear(turn.now) { trace.setsClock = true }
        if properties.effect == .advancesClock, let fired = body["fired"]?.intValue {
            trace.firedByStop.append(Int(fired))
            trace.stops.append(turn.now.milliseconds)
        }
    }
}
