import CivilTime

/// The variants to try for one test: a pure function of what its passing run did.
package struct Plan: Codable, Sendable {
    package static let defaultBudget = 200
    /// The maximum number of calls without a stack that get faults, for each operation and `Point.kind`. Without a
    /// stack, calls from one loop look like calls from different lines, and each would get its own variants.
    private static let maximumRequestsPerOperation = 5
    private static let duplicates: [Variant.TestEvent] = [.webhookTwice, .webhookOverlap]

    /// The IDs of the variants, the default ones first.
    package private(set) var variants: [String] = []
    /// How many variants were left out, by reason.
    package private(set) var skipped: [String: Int] = [:]
    /// Why no variant can reach the application, and what to change.
    package private(set) var notSwept: String?
    /// Whether the test used a mocked API or ran a job.
    package private(set) var usesMock = false
    /// The kinds of variant of which at least one was dropped to stay within the budget.
    private(set) var cutKinds: [String] = []
    let coverage: HandlerCoverage
    let failedSelfChecks: [FailedSelfCheck]

    /// - Parameters:
    ///   - all: Also plan every fault of the catalogue at every call and run.
    ///   - budget: The maximum number of variants to plan.
    package init(_ passing: TestRun, all: Bool, budget: Int, skipping: Causes = Causes(), _ catalogue: FaultCatalogue) {
        let trace = passing.trace
        coverage = HandlerCoverage(trace)
        failedSelfChecks = trace.failedSelfChecks
        usesMock = trace.calls.contains { !$0.isControl } || trace.jobCount > 0 || trace.fired > 0
        guard usesMock else {
            notSwept = "it makes no API call and has no job"
            return
        }
        let points = passing.worlds.flatMap { Self.points($0.applicationCalls) }
        let (sites, omitted) = Self.sites(among: points)
        skip(omitted, "more than \(Self.maximumRequestsPerOperation) different requests of one operation")
        var faults = Self.events(at: sites, catalogue) + Self.events(of: trace) + Self.handlerEvents(of: trace)
        let ownCalls = Self.points(trace.testCalls)
        var seenOperations: Set<String> = []
        let ownSites = ownCalls.filter { $0.call.succeeded && seenOperations.insert($0.call.operation).inserted }
        skip(Self.events(at: ownSites, catalogue).count, "the test or a fixture makes the call itself")
        if trace.webhooks == 0, trace.sinkWebhooks > 0 {
            skip(Self.duplicates.count, "the webhooks go to a sink, not to a handler")
        }
        var extra = all ? Self.everyFault(at: points, trace, catalogue) : []
        if trace.setsFaults {
            skip(Set(faults + extra).count, "the test sets its own faults")
            (faults, extra) = ([], [])
        }
        var dates = CalendarEvent.allCases.flatMap { event in event.starts(for: trace).map { Variant.start(event, $0) }
        }
        if points.isEmpty, trace.jobCount == 0, trace.fired == 0 { dates = [] }
        if trace.setsClock {
            skip(dates.count, "the test sets its own clock")
            dates = []
        }
        let hasQuirksLeft = passing.hasProfileFile != true && (trace.fixedQuirks ?? []).count < catalogue.quirks.count
        let quirks: [Variant] = hasQuirksLeft ? [.realServer(quirks: nil)] : []
        let quirksReachApplication = hasQuirksLeft && (!points.isEmpty || trace.webhooks > 0)
        if (faults + dates + extra).isEmpty, !quirksReachApplication { notSwept = Self.obstacle(in: trace) }
        var seen: Set<Variant> = []
        let possible = (faults + quirks + dates + extra).filter { seen.insert($0).inserted }
        let planned = possible.filter { !skipping.contains($0) }
        skip(possible.count - planned.count, "you asked to skip their cause")
        if planned.isEmpty, !possible.isEmpty { notSwept = "you asked to skip all of its variants" }
        keep(planned, within: max(0, budget), kindsFirst: all)
        skip(trace.omittedCalls, "the call comes after the first \(Trace.limit) of its test")
    }

    /// - Parameter kindsFirst: Spend the budget on one variant of each kind before any repetition.
    private mutating func keep(_ planned: [Variant], within budget: Int, kindsFirst: Bool) {
        var kinds: Set<String> = []
        let firsts = kindsFirst ? planned.filter { kinds.insert($0.kind).inserted } : []
        let kept = Set((firsts + planned.filter { !firsts.contains($0) }).prefix(budget))
        variants = planned.filter(kept.contains).map(\.id)
        skip(planned.count - kept.count, "over the budget of \(counted(budget, "variant")) per test")
        cutKinds = Set(planned.filter { !kept.contains($0) }.map(\.kind)).sorted()
    }

    private mutating func skip(_ count: Int, _ reason: String) { if count > 0 { skipped[reason] = count } }

    private static func obstacle(in trace: Trace) -> String {
        if trace.setsFaults { return "it sets its own faults; add a test without any" }
        guard trace.applicationCalls.isEmpty else {
            return "none of the application's calls succeeds; add a test in which they do"
        }
        return "it makes every API call itself; let the application make them, in a module of its own "
            + "(to sweep the SDK itself in pytest, pass --scheduler0-mock-source scheduler0)"
    }

    /// A call, with its position among the calls of the same operation.
    private struct Point {
        let call: Trace.Request
        let number: Int
        /// Whether the call creates jobs, and the application's previous write deleted one.
        let replacesJob: Bool

        /// The properties that change how a call can fail. Calls from one line get separate faults if these differ.
        var kind: String { "\(call.hasRows == true) \(call.createsDueJob == true) \(replacesJob)" }

        /// The lines of the application that made the call, or nil if its stack is unknown.
        var line: String? { call.caller == "application" ? nil : call.caller }

        func variant(_ event: String) -> Variant { .request(event: event, operation: call.operation, number: number) }
    }

    private static func points(_ calls: [Trace.Request]) -> [Point] {
        var counts: [String: Int] = [:]
        var lastWrite: String?
        return calls.map { call in
            counts[call.operation, default: 0] += 1
            let replacesJob = call.operation == OperationID.createJobs && lastWrite == OperationID.deleteJob
            if call.isWrite { lastWrite = call.operation }
            return Point(call: call, number: counts[call.operation, default: 1], replacesJob: replacesJob)
        }
    }

    /// Chooses the calls that get faults: for each line, the first successful call of each `kind`.
    private static func sites(among points: [Point]) -> (sites: [Point], omitted: Int) {
        var seen: Set<[String]> = []
        var requests: [[String]: Int] = [:]
        let distinct = points.filter { point in
            let call = point.call
            return call.succeeded
                && seen.insert([call.operation, point.kind, point.line ?? String(call.digest)]).inserted
        }
        let sites = distinct.filter { point in
            guard point.line == nil else { return true }
            let key = [point.call.operation, point.kind]
            requests[key, default: 0] += 1
            return requests[key, default: 0] <= maximumRequestsPerOperation
        }
        return (sites, distinct.count - sites.count)
    }

    private static func events(at sites: [Point], _ catalogue: FaultCatalogue) -> [Variant] {
        let readsTasks = sites.contains { $0.call.operation == OperationID.readTask }
        let ordinary = sites.flatMap { point -> [Variant] in
            var events = point.call.isWrite ? [Variant.responseLost] : []
            events += [Variant.transient503, Variant.taskFails, Variant.taskUnfinished, Variant.jobGone]
            if readsTasks { events.append(Variant.taskFailsLate) }
            if point.call.createsDueJob == true { events.append(Variant.webhookEarly) }
            return events.map(point.variant)
        }
        // `task-repeated` and `retry-after` can only give risks, so each is planned for a single call. `retry-after`
        // goes to a read if there is one, because applications are most likely to retry reads.
        let retried = sites.first { !$0.call.isWrite } ?? sites.first
        let creation = sites.first { $0.call.operation == OperationID.createJobs }
        let rare = [creation?.variant(Variant.taskRepeated), retried?.variant(Variant.retryAfter)].compactMap(\.self)
        return (ordinary + rare).filter(catalogue.allows)
    }

    private static func events(of trace: Trace) -> [Variant] {
        let calls = trace.applicationCalls
        var events: [Variant.TestEvent] = []
        if trace.webhooks > 0 { events += duplicates }
        if trace.hasSecret == true { events.append(.wrongSecret) }
        let createsJobs = calls.contains { $0.operation == OperationID.createJobs }
        if trace.webhooks > 0 || trace.sinkWebhooks > 0 && createsJobs { events.append(.deliveryFails) }
        if calls.contains(where: \.listsJobsOrExecutions) { events.append(.otherJobs) }
        return events.map(Variant.test)
    }

    /// Returns the variants that need a target of `deliver_to`.
    private static func handlerEvents(of trace: Trace) -> [Variant] {
        let accepted = trace.handlerRuns.filter(\.wasAccepted)
        var events = trace.dependencyLines.sorted { $0.key < $1.key }.flatMap { name, lines in
            (1...lines.count).map { Variant.dependency(name: name, line: $0) }
        }
        if !accepted.isEmpty { events.append(.test(.newField)) }
        if accepted.contains(where: \.isBeforeMidnight) { events.append(.test(.afterMidnight)) }
        return events
    }

    /// Returns the variants that `--all` adds. Those for the first run and for each operation's first call come first,
    /// so that a small budget drops repetitions and not whole operations.
    private static func everyFault(at points: [Point], _ trace: Trace, _ catalogue: FaultCatalogue) -> [Variant] {
        let runs = min(Trace.limit, max(trace.fired, trace.runs.count))
        let byNumber = Dictionary(grouping: points, by: \.number)
        // The default plan already includes these events wherever they can occur.
        let planned = Variant.TestEvent.allCases.map(\.rawValue) + [Variant.webhookEarly]
        let names = catalogue.faults.filter { !planned.contains($0.name) }.map {
            ["reset": Variant.responseLost, "status": Variant.transient503][$0.name] ?? $0.name
        }
        return (1...max(1, runs, byNumber.count)).flatMap { number -> [Variant] in
            let requests = byNumber[number, default: []].flatMap { names.map($0.variant) }
            let work = number <= runs ? names.map { Variant.work(fault: $0, number: number) } : []
            return (requests + work).filter(catalogue.allows)
        }
    }
}
