import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import WireJSON

/// One run of a test under a sweep: traces what the test does, and applies the variant.
struct SweepRun {
    /// A handler that creates a job for each webhook would otherwise double them without end.
    private static let mostRepeatedJobs = 10

    let variant: Variant?
    /// Its place in the server's `SweepSession`.
    let sessionIndex: Int?
    var addedDeliveries: Set<Int64> = []

    private var trace = Trace()
    /// Calls without a response yet, by the ID of their input: their place in the trace, and the world's time before.
    private var open: [Int: (place: Int, before: Instant)] = [:]
    /// The application's calls of the variant's operation so far.
    private var matches = 0
    private var repeatedJobs: Set<JSON> = []

    init(_ variant: Variant?, sessionIndex: Int?, in turn: WorldTurn) {
        self.variant = variant
        self.sessionIndex = sessionIndex
        let start = turn.now
        trace.start = start.milliseconds
        trace.startsFrozen = turn.world.isClockFrozen
        trace.setsFaults = turn.world.hasOtherFaults
        if case .start(_, let wanted)? = variant { trace.isApplied = Self.isNear(start, wanted) }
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

    // MARK: Requests

    mutating func willHandle(_ input: WorldInput, in turn: WorldTurn) {
        let entry: Trace.Request? =
            switch input.kind {
            case .api(let request): begin(request, in: turn.world)
            case .control(let call, let properties): begin(call, properties.effect, in: turn.world)
            case .sink, .webhook, .tick: nil
            }
        guard let entry else { return }
        guard trace.calls.count < Trace.limit else {
            if entry.isFromApplication { trace.omittedCalls += 1 }
            return
        }
        open[input.id] = (trace.calls.count, turn.now)
        trace.calls.append(entry)
    }

    private mutating func begin(_ call: HTTPRequest, in world: World) -> Trace.Request? {
        guard let (operation, route) = world.route(of: call) else { return nil }
        let caller = call.header("X-Mock-Caller").map { PercentEncoding.decoded($0[...]) }
        var entry = Trace.Request(operation: operation, route: route, caller: caller)
        var hasher = Hasher()
        hasher.combine([call.method, call.path] + call.query.flatMap { [$0.name, $0.value] })
        hasher.combine(call.body)
        // Small enough for any JSON reader.
        entry.digest = hasher.finalize() & 0xFFFF_FFFF
        injectWorkFault(into: world)
        if case .request(_, operation, let number)? = variant, entry.isFromApplication {
            matches += 1
            if matches == number, let fault = variant?.fault {
                world.inject(fault, operation: operation)
                entry.isFaulted = true
            }
        }
        return entry
    }

    private mutating func begin(
        _ call: ControlCall, _ effect: ControlProperties.Effect, in world: World
    ) -> Trace.Request? {
        guard effect != .readsClock else { return nil }
        if effect == .advancesClock { injectWorkFault(into: world) }
        if effect == .setsClock, call.body.has("now") || call.body.text("mode") == "real" { trace.setsClock = true }
        return Trace.Request(operation: call.operation.id)
    }

    mutating func didHandle(_ input: WorldInput, _ response: HTTPResponse, in turn: WorldTurn) {
        noteInjection(in: turn.world)
        guard let (place, before) = open.removeValue(forKey: input.id) else { return }
        trace.calls[place].status = response.status
        if turn.world.hasOtherFaults { trace.setsFaults = true }
        guard case .control(_, let properties) = input.kind else { return }
        if properties.effect == .replacesState, !Self.isNear(before, turn.now) { trace.setsClock = true }
        if properties.effect == .advancesClock, case .json(let json) = response.body,
            let fired = json["fired"]?.intValue
        {
            trace.firedByStop.append(Int(fired))
            trace.stops.append(turn.now.milliseconds)
        }
    }

    private func injectWorkFault(into world: World) {
        guard case .work(let fault, let number)? = variant, !trace.isApplied else { return }
        world.inject(fault, after: number - 1)
    }

    mutating func noteInjection(in world: World) {
        guard world.hasAppliedInjection else { return }
        trace.isApplied = true
        world.endInjection()
    }

    private static func isNear(_ one: Instant, _ other: Instant) -> Bool { max(one - other, other - one) < .minutes(1) }

    // MARK: Webhooks

    mutating func didComplete(_ completed: CompletedDelivery) {
        let delivery = completed.delivery
        guard !delivery.cause.jobs.isEmpty else { return }
        if delivery.cause.attempt == 1, trace.runs.count < Trace.limit {
            trace.runs.append(delivery.cause.runAt.milliseconds)
        }
        if delivery.isForSink {
            trace.sinkWebhooks += 1
        } else if completed.delivered.outcome.succeeded {
            trace.webhooks += 1
        } else {
            trace.failedWebhooks += 1
        }
    }

    /// Whether the variant delivers this accepted webhook a second time.
    mutating func repeats(_ delivery: Delivery) -> Bool {
        guard variant == .webhookTwice, !delivery.isForSink, let job = delivery.cause.jobs.first,
            repeatedJobs.count < Self.mostRepeatedJobs, repeatedJobs.insert(job).inserted
        else { return false }
        trace.isApplied = true
        return true
    }
}

extension Delivery {
    fileprivate var isForSink: Bool { url.contains("/__sink/") }
}
