import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import WireJSON

/// A run of a test that a sweep watches. Lives inside the world's actor.
struct SweepWatch {
    /// A handler that creates a job for each webhook would otherwise double them without end.
    fileprivate static let mostRepeatedJobs = 10

    fileprivate let variant: Variant?
    fileprivate var trace = Trace()
    /// Its place in the server's `SweepSession`.
    fileprivate var index: Int?
    /// The application's calls of the variant's operation so far.
    fileprivate var matches = 0
    fileprivate var repeatedJobs: Set<JSON> = []
    /// The rows of the delivery log that the sweep has caused.
    var repeatedRows: Set<Int64> = []

    /// Returns the call's place in the trace.
    fileprivate mutating func append(_ call: Trace.Request) -> Int? {
        guard trace.calls.count < Trace.limit else {
            if call.isFromApplication { trace.omittedCalls += 1 }
            return nil
        }
        trace.calls.append(call)
        return trace.calls.count - 1
    }
}

/// Traces what a test does, and applies the variant.
extension WorldActor {
    func beginWatch(_ variant: Variant?) {
        _ = endWatch()
        recorder.append(.variant(variant?.id ?? ""), self)
        var new = SweepWatch(variant: variant)
        let start = world.now(wall: wall)
        new.trace.start = start.milliseconds
        new.trace.startsFrozen = world.hasFrozenClock
        new.trace.setsFaults = world.hasOtherFaults
        if case .start(_, let wanted)? = variant { new.trace.isApplied = Self.isNear(start, wanted) }
        watch = new
    }

    func endWatch() -> Trace? {
        noteInjection()
        guard let ended = watch else { return nil }
        watch = nil
        world.endInjection()
        if ended.variant != nil { recorder.append(.variant(""), self) }
        var trace = ended.trace
        let list = controlDirectly(HTTPRequest(method: "GET", path: "/jobs"))
        trace.jobCount = Int(list?["total"]?.intValue ?? 0)
        trace.jobs = (list?["jobs"]?.arrayValue ?? []).prefix(Trace.limit).map { job in
            Trace.Job(
                spec: job["spec"]?.stringValue ?? "", timezone: job["timezone"]?.stringValue ?? "UTC",
                next: job["next"]?.stringValue.flatMap { Instant(rfc3339: $0) }?.milliseconds)
        }
        if let index = ended.index { instruments.sweep?.end(index, trace) }
        return trace
    }

    /// Under `sweep -- command` a test begins with the first call of a new or reset world.
    func joinSweepSession() {
        guard watch == nil, !isStopped, let (index, variant) = instruments.sweep?.begin(in: name.text) else { return }
        if case .start(_, let start)? = variant {
            let body: JSON = ["mode": world.hasFrozenClock ? "frozen" : "ticking", "now": .string(start.rfc3339())]
            let call = HTTPRequest(method: "PUT", path: "/clock", body: body.serialized())
            let step = recorder.append(.request(.control, call), self)
            recorder.respond(to: step, ControlResponse.json(controlDirectly(call) ?? .null), self)
        }
        beginWatch(variant)
        watch?.index = index
    }

    private func controlDirectly(_ call: HTTPRequest) -> JSON? {
        guard let read = try? ControlDocument.builtIn.read(call),
            case .response(let response) = world.control(read, wall: wall),
            case .json(let json) = response.body
        else { return nil }
        return json
    }

    // MARK: Calls

    /// To be called before an API call is answered; returns its place in the trace.
    func trace(_ call: HTTPRequest) -> Int? {
        guard watch != nil, let (operation, route) = world.route(of: call) else { return nil }
        let caller = call.header("X-Mock-Caller").map { PercentEncoding.decoded($0[...]) }
        var entry = Trace.Request(operation: operation, route: route, caller: caller)
        var hasher = Hasher()
        hasher.combine([call.method, call.path] + call.query.flatMap { [$0.name, $0.value] })
        hasher.combine(call.body)
        // Small enough for any JSON reader.
        entry.digest = hasher.finalize() & 0xFFFF_FFFF
        injectWorkFault()
        if case .request(_, operation, let number)? = watch?.variant, entry.isFromApplication {
            watch?.matches += 1
            if watch?.matches == number, let fault = watch?.variant?.fault {
                world.inject(fault, operation: operation)
                entry.isFaulted = true
            }
        }
        return watch?.append(entry)
    }

    /// To be called before a control call is carried out; returns its place in the trace.
    func trace(control call: ControlCall) -> Int? {
        guard watch != nil, call.operation.id != "getClock" else { return nil }
        if call.operation.id == "advanceClock" { injectWorkFault() }
        let setsClock = call.operation.id == "setClock" && (call.body.has("now") || call.body.text("mode") == "real")
        if setsClock { watch?.trace.setsClock = true }
        return watch?.append(Trace.Request(operation: call.operation.id))
    }

    /// - Parameter before: The world's time before the call.
    func trace(_ response: HTTPResponse, at place: Int?, since before: Instant) {
        noteInjection()
        guard let place, place < watch?.trace.calls.count ?? 0 else { return }
        watch?.trace.calls[place].status = response.status
        if world.hasOtherFaults { watch?.trace.setsFaults = true }
        let operation = watch?.trace.calls[place].operation, after = world.now(wall: wall)
        if operation == "setState", !Self.isNear(before, after) { watch?.trace.setsClock = true }
        if operation == "advanceClock", case .json(let json) = response.body, let fired = json["fired"]?.intValue {
            watch?.trace.firedByStop.append(Int(fired))
            watch?.trace.stops.append(after.milliseconds)
        }
    }

    private func injectWorkFault() {
        guard case .work(let fault, let number)? = watch?.variant, watch?.trace.isApplied == false else { return }
        world.inject(fault, after: number - 1)
    }

    private func noteInjection() {
        guard watch != nil, world.hasAppliedInjection else { return }
        watch?.trace.isApplied = true
        world.endInjection()
    }

    private static func isNear(_ one: Instant, _ other: Instant) -> Bool { max(one - other, other - one) < .minutes(1) }

    // MARK: Webhooks

    func trace(_ delivery: Delivery, _ delivered: Delivered) {
        guard let runs = watch?.trace.runs.count, !delivery.cause.jobs.isEmpty else { return }
        if delivery.cause.attempt == 1, runs < Trace.limit {
            watch?.trace.runs.append(delivery.cause.runAt.milliseconds)
        }
        if delivery.isForSink {
            watch?.trace.sinkWebhooks += 1
        } else if delivered.outcome.succeeded {
            watch?.trace.webhooks += 1
        } else {
            watch?.trace.failedWebhooks += 1
        }
    }

    /// Whether the variant delivers this accepted webhook a second time.
    func sweepRepeats(_ delivery: Delivery) -> Bool {
        guard watch?.variant == .webhookTwice, !delivery.isForSink, let job = delivery.cause.jobs.first,
            watch?.repeatedJobs.count ?? 0 < SweepWatch.mostRepeatedJobs,
            watch?.repeatedJobs.insert(job).inserted == true
        else { return false }
        watch?.trace.isApplied = true
        return true
    }
}

extension Delivery {
    fileprivate var isForSink: Bool { url.contains("/__sink/") }
}
