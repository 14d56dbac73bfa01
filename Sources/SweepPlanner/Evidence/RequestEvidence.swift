/// Reads from two traces what the application did after a fault at one request.
struct RequestEvidence {
    private let isTaskFailure: Bool
    /// Whether the run comes from `sweep -- CMD`, where a test's own API calls may look like the application's.
    private let isCommand: Bool
    private let isCrash: Bool
    private let trace: Trace
    private let passing: Trace
    private let faulted: Trace.Request
    /// The index of the faulted call among the application's calls.
    private let rank: Int
    private let later: [Trace.Request]
    /// The requests that followed the same call in the passing run.
    private let usuallyLater: [Trace.Request]
    private let steps: StepEvidence?

    init?(_ variant: Variant, _ run: TestRun, passing passingRun: TestRun) {
        let trace = run.trace
        let passing = passingRun.trace
        guard case .request(_, let operation, let number) = variant,
            let index = trace.calls.firstIndex(where: \.isFaulted)
        else { return nil }
        isTaskFailure = Facts.Event(variant) == .taskFails
        isCommand = passingRun.steps == nil
        isCrash = run.failure?.isCrash == true
        self.trace = trace
        self.passing = passing
        faulted = trace.calls[index]
        rank = trace.calls[..<index].count(where: \.isFromApplication)
        later = Array(trace.calls[(index + 1)...])
        let same = passing.calls.indices.filter {
            passing.calls[$0].isFromApplication && passing.calls[$0].operation == operation
        }
        usuallyLater = same.dropFirst(number - 1).first.map { Array(passing.calls[($0 + 1)...]) } ?? []
        steps = StepEvidence(run, passing: passingRun, call: rank)
    }

    var facts: Facts.Request {
        Facts.Request(
            method: faulted.method, signal: signal, isSignalInferred: steps == nil, retryStatus: retry?.status,
            gaveUp: gaveUp,
            leftDuplicate: leftDuplicate, keptBothResults: keptBothResults, deletedJobFirst: deletedJobFirst,
            becameRead: becameRead,
            lookedAtTask: lookedAtTask, onlyPassesTaskOn: steps != nil && !preceding.contains(where: \.isWrite),
            mayFollowFailure: trace.failure?.isNoticedLate == true && later.allSatisfy(\.isFromApplication),
            failedItsWebhook: faulted.isInWebhook == true && trace.failedWebhooks > passing.failedWebhooks,
            wasLeftOutOfRetry: wasLeftOutOfRetry, resentSameRows: resentSameRows)
    }

    // MARK: The calls around the fault

    /// The application's calls before the fault, from the start of the same `TestStep`. If steps were not recorded,
    /// they start after the test's last own call.
    private var preceding: [Trace.Request] {
        if let steps { return Array(trace.applicationCalls.prefix(rank).dropFirst(steps.calls.lowerBound)) }
        return trace.calls.prefix { !$0.isFaulted }.reversed().prefix(while: \.isFromApplication).reversed()
    }

    /// The application's calls after the fault, up to the end of the same `TestStep`. If steps were not recorded, they
    /// end where the test next reads the world or runs jobs.
    private var following: [Trace.Request] {
        guard let steps else { return later.prefix { !$0.isCheck }.filter(\.isFromApplication) }
        return Array(later.filter(\.isFromApplication).prefix(max(0, steps.calls.upperBound - rank - 1)))
    }

    /// The application's retry of the faulted request. Under `sweep -- CMD`, the test itself may cause the same request
    /// twice. There, a repetition counts only if the route got more calls than in the passing run, or if it is a write
    /// that the passing run made at most once.
    private var retry: Trace.Request? {
        let sent = trace.calls.count { $0.route == faulted.route }
        let usual = passing.calls.count { $0.route == faulted.route }
        if isCommand, sent <= usual, !faulted.isWrite || usual > 1 { return nil }
        return following.first { $0.digest == faulted.digest }
    }

    /// The positions in `trace.applicationCalls` of the requests that read the task of the faulted call.
    private var taskReads: [Int] {
        let calls = Array(later.filter(\.isFromApplication).enumerated())
        let first = calls.first { $0.element.operation == OperationID.readTask }
        return calls.filter { $0.element.digest == first?.element.digest }.map { rank + 1 + $0.offset }
    }

    // MARK: What the application did

    private var lookedAtTask: Bool { !taskReads.isEmpty || following.contains { !$0.isWrite } }

    private var gaveUp: Bool {
        let same = following.filter { $0.digest == faulted.digest }
        let retries = same.isEmpty ? following.filter { $0.operation == faulted.operation } : same
        return !retries.isEmpty && !retries.contains(where: \.succeeded)
    }

    private var leftDuplicate: Bool {
        guard !trace.hasSameWorld(as: passing) else { return false }
        return Set(trace.calls.filter { $0.method == "POST" }.map(\.route)).contains { route in
            let failedTasks = isTaskFailure && route == faulted.route ? 1 : 0
            return trace.carriedOut(route) - failedTasks > passing.carriedOut(route)
        }
    }

    private var keptBothResults: Bool {
        guard faulted.method == "POST", retry?.succeeded == true else { return false }
        let keptJobs = faulted.operation == OperationID.createJobs && !following.contains { $0.method == "DELETE" }
        return keptJobs || !trace.hasSameWorld(as: passing)
    }

    private var deletedJobFirst: Bool {
        guard faulted.operation == OperationID.createJobs, !faulted.succeeded else { return false }
        let lastWrite = preceding.last { $0.isWrite && $0.succeeded }
        return lastWrite?.operation == OperationID.deleteJob
            && !following.contains { $0.operation == OperationID.createJobs && $0.succeeded }
    }

    private var becameRead: Bool {
        guard faulted.isWrite, (301...302).contains(faulted.status), let route = faulted.route else { return false }
        let calls = later.filter(\.isFromApplication)
        return calls.first?.route == "GET" + route.dropFirst(faulted.method.count)
            && !calls.contains { $0.digest == faulted.digest }
    }

    private var wasLeftOutOfRetry: Bool {
        let webhookWasRetried = trace.webhooks + trace.failedWebhooks > trace.runs.count
        let wasRepeated = later.contains { $0.isFromApplication && $0.operation == faulted.operation }
        let tookEffect = faulted.succeeded && !isTaskFailure
        return webhookWasRetried && !wasRepeated && !tookEffect
    }

    private var resentSameRows: Bool {
        func rows(_ calls: [Trace.Request]) -> [Int] { calls.flatMap { $0.reportedRows ?? [] } }
        let lost = Set(rows([faulted]))
        let usual = rows(passing.calls)
        // A worker may use one ID for all its runs, and then a repeated ID does not show that it resent a report.
        guard !lost.isEmpty, Set(usual).count == usual.count else { return false }
        return lost.isSubset(of: rows(later.filter(\.succeeded))) && Set(rows(trace.calls)).count <= usual.count
    }

    // MARK: What the application reported to the test

    private var signal: Facts.Signal {
        let signal = steps?.signal(alsoAt: isTaskFailure ? taskReads : []) ?? signalWithoutSteps
        return signal == .error && isCrash ? .crash : signal
    }

    /// A trace ends at the test's first failure. So a test that goes on after the fault has not seen an error.
    private var signalWithoutSteps: Facts.Signal {
        if isTaskFailure, !lookedAtTask { return .asUsual }
        return (isCommand ? commandWentOn : testWentOn) ? .asUsual : .error
    }

    private var testWentOn: Bool {
        // A DELETE may be clean-up after the failure.
        let ownCalls = later.filter { $0.isCheck || $0.isFromTest && $0.method != "DELETE" }
        return ownCalls.contains { call in
            usuallyLater.contains { $0.operation == call.operation && $0.caller == call.caller }
        }
    }

    /// Whether a command's test continued after the fault. A runner may not report when a test fails, so only the very
    /// next call counts as evidence, and only if a write is missing or the world differs from the passing run's.
    private var commandWentOn: Bool {
        let rest = later.drop { $0.digest == faulted.digest || $0.operation == OperationID.readTask }
        let lacksWrite = faulted.isWrite && !faulted.succeeded && retry?.succeeded != true
        guard lacksWrite || !trace.hasSameWorld(as: passing),
            let next = rest.first(where: { $0.isCheck || !$0.isControl })
        else {
            return false
        }
        // The application may look for the jobs of a failed task before it reports the failure.
        if isTaskFailure, next.isFromApplication { return false }
        if next.isFromTest { return testWentOn }
        let expected = usuallyLater.first { $0.isCheck || !next.isControl && $0.operation == OperationID.listJobs }
        return next.operation == expected?.operation
    }
}
