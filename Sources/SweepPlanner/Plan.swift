import CivilTime

/// The variants to try for one test: a pure function of what its passing run did.
package struct Plan: Codable, Sendable {
    package static let defaultBudget = 200

    /// The IDs of the variants, the default ones first.
    package private(set) var variants: [String] = []
    /// How many variants were left out, by reason.
    package private(set) var skipped: [String: Int] = [:]

    /// - Parameters:
    ///   - all: Also plan every fault of the catalogue at every call and run.
    ///   - budget: The most variants to plan.
    package init(_ passing: TestRun, all: Bool, budget: Int, _ catalogue: FaultCatalogue) {
        let trace = passing.trace
        let points = passing.worlds.flatMap { Self.points($0.calls.filter(\.isFromApplication)) }
        var faults = Self.defaults(at: points, catalogue)
        let ownCalls = Self.points(trace.calls.filter { !$0.isControl && !$0.isFromApplication })
        skip(Self.defaults(at: ownCalls, catalogue).count, "the test or a fixture makes the call itself")
        if trace.webhooks > 0 {
            faults.append(.webhookTwice)
        } else if trace.sinkWebhooks > 0 {
            skip(1, "the webhooks go to a built-in sink")
        }
        var extra = all ? Self.everyFault(at: points, trace, catalogue) : []
        if trace.setsFaults {
            skip(Set(faults + extra).count, "the test sets its own faults")
            (faults, extra) = ([], [])
        }
        var dates: [Variant] = []
        if !points.isEmpty || trace.jobCount > 0 || trace.fired > 0 {
            dates = CalendarEvent.allCases.flatMap { event in event.starts(for: trace).map { .start(event, $0) } }
        }
        if trace.setsClock {
            skip(dates.count, "the test sets its own clock")
            dates = []
        }
        var seen: Set<Variant> = []
        let planned = (faults + dates + extra).filter { seen.insert($0).inserted }
        variants = planned.prefix(max(0, budget)).map(\.id)
        skip(planned.count - variants.count, "over the budget of \(budget) variants per test")
        skip(trace.omittedCalls, "the call comes after the first \(Trace.limit) of its test")
    }

    private mutating func skip(_ count: Int, _ reason: String) { if count > 0 { skipped[reason] = count } }

    /// A call, and which one of its operation it is.
    private struct Point {
        let call: Trace.Request
        let number: Int

        func variant(_ event: String) -> Variant { .request(event: event, operation: call.operation, number: number) }
    }

    private static func points(_ calls: [Trace.Request]) -> [Point] {
        var counts: [String: Int] = [:]
        return calls.map { call in
            counts[call.operation, default: 0] += 1
            return Point(call: call, number: counts[call.operation, default: 1])
        }
    }

    /// Events that a correct application survives, at the first successful call of each operation.
    private static func defaults(at points: [Point], _ catalogue: FaultCatalogue) -> [Variant] {
        var seen: Set<String> = []
        return points.filter { $0.call.succeeded && seen.insert($0.call.operation).inserted }.flatMap { point in
            let events = point.call.isWrite ? [Variant.responseLost] : []
            return (events + [Variant.transient503, Variant.taskRepeated]).map(point.variant).filter(catalogue.allows)
        }
    }

    /// First calls and runs come first, so that a budget cuts repetitions and not whole operations.
    private static func everyFault(at points: [Point], _ trace: Trace, _ catalogue: FaultCatalogue) -> [Variant] {
        let runs = min(Trace.limit, max(trace.fired, trace.runs.count))
        let byNumber = Dictionary(grouping: points, by: \.number)
        let names = catalogue.faults.map {
            ["reset": Variant.responseLost, "status": Variant.transient503][$0.name] ?? $0.name
        }
        return (1...max(1, runs, byNumber.count)).flatMap { number -> [Variant] in
            let requests = byNumber[number, default: []].flatMap { names.map($0.variant) }
            let work = number <= runs ? names.map { Variant.work(fault: $0, number: number) } : []
            return (requests + work).filter(catalogue.allows)
        }
    }
}
