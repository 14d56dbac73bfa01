/// Tells a bug from a failure that the application noticed and reported, by what it did after a fault at one call.
struct RequestEvidence {
    private let event: String
    private let trace: Trace
    private let passing: Trace
    private let failure: TestFailure
    private let faulted: Trace.Request
    /// The index of that call among the application's.
    private let rank: Int
    private let later: [Trace.Request]
    /// What followed the same call in the passing run.
    private let usuallyLater: [Trace.Request]
    private let steps: StepEvidence?

    /// The events that an ordinary correct application survives. Any other is a risk at most.
    private static let ordinary = [
        Variant.responseLost, Variant.transient503, Variant.outage, Variant.taskFails, Variant.taskFailsLate,
        Variant.taskUnfinished,
    ]

    init?(_ variant: Variant, _ run: TestRun, _ failure: TestFailure, passing passingRun: TestRun) {
        let trace = run.trace, passing = passingRun.trace
        guard case .request(let event, let operation, let number) = variant,
            let index = trace.calls.firstIndex(where: \.isFaulted)
        else { return nil }
        self.event = event
        self.trace = trace
        self.passing = passing
        self.failure = failure
        faulted = trace.calls[index]
        rank = trace.calls[..<index].count(where: \.isFromApplication)
        later = Array(trace.calls[(index + 1)...])
        let same = passing.calls.indices.filter {
            passing.calls[$0].isFromApplication && passing.calls[$0].operation == operation
        }
        usuallyLater = same.dropFirst(number - 1).first.map { Array(passing.calls[($0 + 1)...]) } ?? []
        steps = StepEvidence(run, passing: passingRun, call: rank)
    }

    var verdict: Verdict {
        // The same call is judged with a plain 503.
        if event == Variant.retryAfter { return trace.violation.map(Verdict.risk) ?? Verdict(.passed) }
        if event == Variant.taskRepeated {
            return .risk(failure.isCrash == true ? "the application could not read the output" : nil)
        }
        let isOrdinary = Self.ordinary.contains(event)
        if failure.kind == .timeout {
            return isOrdinary && event != Variant.outage ? .timeout(trace, passing: passing) : .slow
        }
        let verdict = event == Variant.taskUnfinished ? unfinishedTaskVerdict : errorVerdict
        return verdict.outcome == .finding && !isOrdinary ? .risk(verdict.reason) : verdict
    }

    private var isTaskFailure: Bool { event == Variant.taskFails || event == Variant.taskFailsLate }

    private var unfinishedTaskVerdict: Verdict {
        if countsRequests { return Verdict(.countsRequests) }
        if leftDuplicate { return Verdict(.finding, "the application created the jobs again") }
        if retry != nil { return .risk("the application read the task again, but the test noticed the wait") }
        // A call that only passes a task's state on is right to say that it is unfinished.
        if let steps, failure.isCrash != true, steps.signal(alsoAt: []) != .crash,
            !trace.applicationCalls.prefix(rank).dropFirst(steps.calls.lowerBound).contains(where: \.isWrite)
        {
            return .risk("this call reads the task only once; its caller has to repeat it")
        }
        return Verdict(.finding, "the application read the task only once")
    }

    private var errorVerdict: Verdict {
        if leftDuplicate { return .finding }
        if failure.kind == .errorHandler { return Verdict(.finding, "the application's error handling failed") }
        if countsRequests { return Verdict(.countsRequests) }
        if event == Variant.responseLost, let retry, !retry.succeeded {
            return Verdict(.finding, "the retry got \(retry.status), because the first request had been carried out")
        }
        if faulted.isInWebhook == true, trace.failedWebhooks > passing.failedWebhooks { return handlerVerdict }
        let signal = steps?.signal(alsoAt: isTaskFailure ? taskReads : []) ?? signalWithoutSteps
        switch signal {
        case .error where failure.isCrash == true, .crash:
            return isTaskFailure
                ? Verdict(.finding, "the application took the failed task for a success, and crashed")
                : .risk("the error reached the caller, but as a programming error")
        case .notFound where !faulted.isWrite: return Verdict(.finding, "the application took the error for no result")
        case .error where deletedJobFirst:
            return .risk("the application reported the error, but had deleted the old job first; create, then delete")
        case .error, .notFound: return .reported
        case .changed where isTaskFailure && !looksAfterwards: return ignoredTask
        case .changed: return .risk("the application returned another result, which may be how it reports the failure")
        case .none where failure.isException == true && (!isTaskFailure || looksAfterwards):
            return .risk("the output looks like an exception, so the later calls may be another test's")
        case .none: return event == Variant.outage ? silentOutageVerdict : silentVerdict
        }
    }

    /// The application went on as if nothing had happened.
    private var silentVerdict: Verdict {
        if let retry, retry.succeeded {
            let mayHaveDuplicate = event == Variant.responseLost && faulted.route?.hasPrefix("POST ") == true
            // A test that stops early can end with the usual number of jobs by chance.
            let cleanedUp = following.contains { $0.route?.hasPrefix("DELETE ") == true }
            let keptJobs = faulted.operation == OperationID.createJobs && !cleanedUp
            return mayHaveDuplicate && (keptJobs || !trace.hasSameWorld(as: passing))
                ? .finding : .risk("the application retried with success, but the test noticed the retry")
        }
        return isTaskFailure ? ignoredTask : Verdict(.finding, "the application did not report the error")
    }

    private var silentOutageVerdict: Verdict {
        let same = following.filter { $0.digest == faulted.digest }
        let retries = same.isEmpty ? following.filter { $0.operation == faulted.operation } : same
        if retries.isEmpty || retries.contains(where: \.succeeded) {
            return .risk("the application kept trying, but the test noticed the delay")
        }
        if faulted.route?.hasPrefix("DELETE ") == true {
            return .risk("the application gave up silently, which is safe only if what it left behind does no harm")
        }
        return Verdict(.finding, "the application gave up, and did not report the error")
    }

    /// Whether one call into the application deleted a job, and then failed to create its replacement.
    private var deletedJobFirst: Bool {
        guard faulted.operation == OperationID.createJobs, !faulted.succeeded else { return false }
        let step = steps.map { Array(trace.applicationCalls.prefix(rank).dropFirst($0.calls.lowerBound)) }
        let earlier =
            step ?? trace.calls.prefix { !$0.isFaulted }.reversed().prefix(while: \.isFromApplication).reversed()
        let lastWrite = earlier.last { $0.isWrite && $0.succeeded }
        return lastWrite?.operation == OperationID.deleteJob
            && !following.contains { $0.operation == OperationID.createJobs && $0.succeeded }
    }

    private var ignoredTask: Verdict {
        let what = looksAfterwards ? "did not report the failure" : "never read the task"
        return Verdict(.finding, "the application \(what)")
    }

    /// A webhook handler has passed the fault on to the scheduler, which retries if the job allows it.
    private var handlerVerdict: Verdict {
        let wasRetried = trace.webhooks + trace.failedWebhooks > trace.runs.count
        let wasRepeated = later.contains { $0.isFromApplication && $0.operation == faulted.operation }
        guard wasRetried, !wasRepeated, !faulted.succeeded || isTaskFailure else { return .reported }
        return Verdict(.finding, "the handler failed, and then ignored the retry of the webhook")
    }

    /// The application's later calls, up to the end of the step or else to the test's next look at the world.
    private var following: [Trace.Request] {
        guard let steps else { return later.prefix { !$0.isCheck }.filter(\.isFromApplication) }
        return Array(later.filter(\.isFromApplication).prefix(max(0, steps.calls.upperBound - rank - 1)))
    }

    /// The same request again. A command's next test may send it too, so there it has to be an additional one.
    private var retry: Trace.Request? {
        let counts = [trace, passing].map { $0.calls.count { $0.route == faulted.route } }
        if failure.kind == .command, counts[0] <= counts[1], !faulted.isWrite || counts[1] > 1 { return nil }
        return following.first { $0.digest == faulted.digest }
    }

    /// The indices, among the application's calls, of the reads of the faulted call's task.
    private var taskReads: [Int] {
        let calls = Array(later.filter(\.isFromApplication).enumerated())
        let first = calls.first { $0.element.operation == OperationID.readTask }
        return calls.filter { $0.element.digest == first?.element.digest }.map { rank + 1 + $0.offset }
    }

    /// Whether the application could have seen that the task failed.
    private var looksAfterwards: Bool { !taskReads.isEmpty || following.contains { !$0.isWrite } }

    private var countsRequests: Bool {
        later.last?.effect == .readsRequests && failure.kind != .application && trace.hasSameWorld(as: passing)
    }

    private var leftDuplicate: Bool {
        let routes = Set(trace.calls.compactMap(\.route).filter { $0.hasPrefix("POST ") })
        return !trace.hasSameWorld(as: passing)
            && routes.contains { route in
                let failedTasks = isTaskFailure && route == faulted.route ? 1 : 0
                return trace.carriedOut(route) - failedTasks > passing.carriedOut(route)
            }
    }

    /// A test that stops at the faulted call has been told of the error; one that goes on has not.
    private var signalWithoutSteps: StepEvidence.Signal {
        if isTaskFailure, !looksAfterwards { return .none }
        guard failure.kind == .command else {
            // A DELETE may be clean-up after the failure.
            let steps = later.filter { $0.isCheck || $0.route?.hasPrefix("DELETE ") == false }
            let wentOn = steps.contains { step in
                !step.isFromApplication
                    && usuallyLater.contains { $0.operation == step.operation && $0.caller == step.caller }
            }
            return wentOn ? .none : .error
        }
        // Calls after a failure may belong to the command's next test: trust only the very next one, and the world.
        let rest = later.drop { $0.digest == faulted.digest || $0.operation == OperationID.readTask }
        guard !trace.hasSameWorld(as: passing), let next = rest.first(where: { $0.isCheck || !$0.isControl }) else {
            return .error
        }
        let expected = usuallyLater.first { $0.isCheck || !next.isControl && $0.operation == OperationID.listJobs }
        return next.operation == expected?.operation && !(isTaskFailure && next.isFromApplication) ? .none : .error
    }
}
