import CivilTime
import MockCore
import SweepPlanner
import WireJSON

/// Injects the fault of one variant: it switches the fault on at the right point in the test, and off again.
struct VariantStage {
    /// Without this limit, a handler that creates a job for each webhook would double the jobs without end.
    private static let maximumCopies = 10

    let variant: Variant?
    /// Whether the variant has taken effect.
    private(set) var isApplied = false

    private let quirks: Set<Quirk>
    /// How many times the application has called the variant's operation so far.
    private var matches = 0
    private var hidesNextTaskResult = false
    /// Whether the injected fault is meant only for the current request.
    private var endsWithRequest = false
    /// An outage ends when the test goes on with a control call.
    private var outage: Outage?
    /// The jobs or URLs that have already been sent the variant's extra copy of a webhook.
    private var copied: Set<JSON> = []
    /// The lines from which handlers have called the variant's dependency.
    private var dependencyLines: [String] = []

    init(_ variant: Variant?, in turn: WorldTurn) {
        self.variant = variant
        if case .realServer(let names, _)? = variant {
            quirks = Set(names?.compactMap { Quirk(name: $0) } ?? Quirk.allCases.filter(\.facts.isSwept))
            isApplied = true
        } else {
            quirks = []
            isApplied = variant?.startDate?.isNear(turn.now) == true
        }
    }

    // MARK: Requests

    /// Marks the request if the variant targets it. Returns whether a fault was injected for this request.
    mutating func prepare(_ call: inout Trace.Request, in turn: WorldTurn) -> Bool {
        if case .realServer(_, let sparesTest)? = variant {
            turn.world.injectQuirks(sparesTest && call.isFromTest ? [] : quirks)
        }
        if call.route == nil { outage = nil }
        if call.route != nil || call.effect == .runsJobs { injectRunFault(into: turn.world) }
        guard call.isFromApplication, let variant, let fault = variant.fault else { return false }
        if case .request(let event, call.operation, let number) = variant {
            matches += 1
            call.isFaulted = matches == number
            guard call.isFaulted || outage?.failsRetry(at: turn.wall) == true else { return false }
            if call.isFaulted, event == Variant.outage { outage = Outage(began: turn.wall) }
            hidesNextTaskResult = event == Variant.taskFailsLate
            endsWithRequest = [Variant.taskUnfinished, Variant.webhookEarly, Variant.jobGone].contains(event)
            let parameters: JSONObject = event == Variant.retryAfter ? ["retryAfter": 1] : [:]
            return turn.world.inject(fault, parameters, operation: call.operation)
        }
        if hidesNextTaskResult, call.operation == OperationID.readTask {
            hidesNextTaskResult = false
            endsWithRequest = turn.world.inject(Variant.taskUnfinished)
        } else if variant == .test(.otherJobs) || variant == .test(.oneOtherJob) {
            endsWithRequest = turn.world.inject(fault, variant == .test(.oneOtherJob) ? ["count": 1] : [:])
        }
        return endsWithRequest
    }

    private func injectRunFault(into world: World) {
        guard !isApplied, let variant, let fault = variant.fault else { return }
        switch variant {
        case .work(_, let number): world.inject(fault, after: number - 1)
        case .test(.deliveryFails), .test(.afterMidnight): world.inject(fault)
        case .test(.beforeMidnight): world.inject(fault, ["beforeMidnight": true])
        default: break
        }
    }

    /// Ends a fault that has had its effect.
    mutating func conclude(in world: World) {
        if world.hasAppliedInjection { isApplied = true }
        if world.hasAppliedInjection || endsWithRequest { world.endInjection() }
        endsWithRequest = false
        // The quirks are injected again, because a reset, new settings or a spared request may have removed them.
        if !quirks.isEmpty { world.injectQuirks(quirks) }
    }

    // MARK: Webhooks

    mutating func prepare(_ delivery: Delivery) -> Delivery {
        guard case .test(let event)? = variant, !delivery.isForSink, delivery.fault == nil, let key = copyKey(delivery)
        else { return delivery }
        let needsCopy = copied.count < Self.maximumCopies && !copied.contains(key)
        switch event {
        // The copy follows only after a success, so `didSend` counts it.
        case .webhookTwice where needsCopy: break
        case .webhookOverlap where needsCopy, .wrongSecret where needsCopy && delivery.hasSecret: copied.insert(key)
        case .newField where delivery.receiver.isHandler: isApplied = true
        default: return delivery
        }
        return delivery.changed(by: event.rawValue)
    }

    /// Returns whether this is a copy that the variant has caused.
    mutating func didSend(_ delivery: Delivery) -> Bool {
        guard delivery.purpose.isCopy, delivery.cause.faults.isEmpty, let key = copyKey(delivery) else { return false }
        copied.insert(key)
        isApplied = true
        return true
    }

    private func copyKey(_ delivery: Delivery) -> JSON? {
        delivery.cause.jobs.first.map { variant == .test(.wrongSecret) ? .string(delivery.url) : $0 }
    }

    /// Returns whether this call of a declared dependency is to fail.
    mutating func fails(dependency name: String, at caller: String) -> Bool {
        guard case .dependency(name, let line)? = variant, !isApplied, !dependencyLines.contains(caller) else {
            return false
        }
        dependencyLines.append(caller)
        isApplied = dependencyLines.count == line
        return isApplied
    }
}

extension Instant {
    /// Whether two instants are less than a minute apart. A running clock has moved on a little by the time it is read.
    func isNear(_ other: Instant) -> Bool { max(self - other, other - self) < .minutes(1) }
}
