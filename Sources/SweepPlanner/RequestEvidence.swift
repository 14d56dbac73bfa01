/// Tells a bug from an injected error that merely reached the test, by what the application did after the fault.
struct RequestEvidence {
    private let trace: Trace
    private let passing: Trace
    private let failure: TestFailure
    private let faulted: Trace.Request
    private let later: [Trace.Request]
    /// What followed the same call in the passing run.
    private let usuallyLater: [Trace.Request]

    /// Control calls with which a test looks at the result of what the application did.
    private static let checks: Set<String> = [
        "advanceClock", "listAllJobs", "listSchedule", "explainJob", "runJob", "getSink", "getState", "listDeliveries",
        "getFunction", "listFunctionCalls",
    ]

    /// Nil when the variant shows the application no error.
    init?(_ variant: Variant, _ trace: Trace, _ failure: TestFailure, passing: Trace) {
        guard case .request(let event, let operation, let number) = variant, event != Variant.taskRepeated,
            let index = trace.calls.firstIndex(where: \.isFaulted)
        else { return nil }
        self.trace = trace
        self.passing = passing
        self.failure = failure
        faulted = trace.calls[index]
        later = Array(trace.calls[(index + 1)...])
        let same = passing.calls.indices.filter {
            passing.calls[$0].isFromApplication && passing.calls[$0].operation == operation
        }
        usuallyLater = same.dropFirst(number - 1).first.map { Array(passing.calls[($0 + 1)...]) } ?? []
    }

    /// Why the failure is not a finding; nil when it is one.
    var excuse: VariantResult.Outcome? {
        if failure.kind == .timeout || failure.kind == .errorHandler || leftDuplicate { return nil }
        if ["listRequests", "getRequest"].contains(later.last?.operation), failure.kind != .application, isSameWorld {
            return .countsRequests
        }
        if let retry, !retry.succeeded { return nil }
        if failure.namesTransportError { return .notRetried }
        if retry != nil, failure.kind != .command || hasExtraCall { return nil }
        // A webhook handler that responds with an error has passed the fault on to the scheduler.
        if trace.failedWebhooks > passing.failedWebhooks { return .notRetried }
        return wasSwallowed ? nil : .notRetried
    }

    /// The same request again, before the test took its next look at the world.
    private var retry: Trace.Request? {
        later.prefix { !Self.isCheck($0) }.first { $0.isFromApplication && $0.digest == faulted.digest }
    }

    /// A command's next test may send the same request, so only an additional one proves a retry.
    private var hasExtraCall: Bool {
        trace.calls.count { $0.route == faulted.route } > passing.calls.count { $0.route == faulted.route }
    }

    private var leftDuplicate: Bool {
        trace.calls.contains { call in
            call.route?.hasPrefix("POST ") == true && trace.carriedOut(call.route) > passing.carriedOut(call.route)
        } && !isSameWorld
    }

    private var isSameWorld: Bool { trace.jobCount == passing.jobCount && trace.fired == passing.fired }

    /// The application reported no error: the test went on as in the passing run, and failed later.
    private var wasSwallowed: Bool {
        guard failure.kind == .command else {
            // A DELETE may be clean-up after the failure.
            let steps = later.filter { Self.isCheck($0) || $0.route?.hasPrefix("DELETE ") == false }
            return steps.contains { step in
                (failure.kind == .test || !step.isFromApplication)
                    && usuallyLater.contains { $0.operation == step.operation && $0.caller == step.caller }
            }
        }
        if failure.isException == true { return false }
        // Calls after a failure may belong to the command's next test: trust only the very next one, and the world.
        guard !isSameWorld, let next = later.first(where: { Self.isCheck($0) || !$0.isControl }) else { return false }
        let expected = usuallyLater.first { Self.isCheck($0) || !next.isControl && $0.operation == "listJobs" }
        return next.operation == expected?.operation
    }

    private static func isCheck(_ call: Trace.Request) -> Bool { call.isControl && checks.contains(call.operation) }
}
